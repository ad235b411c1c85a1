openapi: 3.1.0
info:
  title: Byline's local API
  version: 0.4.0
  description: |
    What `bylined` serves on its Unix socket, for its user's own programs, and on loopback TCP, for its user's browsers
    (the board, see `byline board`). Bodies are JSON. An article's id is
    percent-encoded in paths, "/" as %2F; it is brought to normal form C. Every answer that is an error has the shape
    of `Error`. Vocabularies (`state`, `outcome`, `event`, ...) are open: a newer daemon may say other words. A field without a value is
    null where its schema allows that, and absent otherwise; treat both alike. Any operation may answer with an `Error` whose status is not listed. A `text` is a sentence for people, without capital and period; other members' words in
    it cannot command a terminal.
    Every GET route also answers HEAD. The daemon honours `Expect: 100-continue`. It answers a request with `Upgrade` in
    HTTP/1.1, and then closes the connection.
servers:
  - url: http://localhost
    description: |
      byline.sock in the daemon's home, such as ~/.local/state/byline/byline.sock. For the default home,
      $XDG_RUNTIME_DIR/byline/byline.sock is a link to it. The header `Server` of its answers names
      the daemon's version, as in `bylined/0.4.0`.
  - url: http://127.0.0.1:7948
    description: |
      The board, see `board` in the status for its port. A browser opens six connections to one name, and a stream
      (GET /v1/events, POST /v1/sessions) takes one for as long as it is read. So a page that was allowed by name, and may
      be open in several tabs, calls the daemon by a name of each tab's own, http://LABEL.localhost:7948 with any LABEL of
      letters, digits and hyphens; or its tabs share one stream, by a SharedWorker, as the board's do (follower.js). A request whose `Host` is not the board's is answered with 421
      (`misdirected`), one with an `Origin` that is neither the board's own nor allowed by name with 403 (`forbidden`), as one
      that another site sent (`Sec-Fetch-Site`), and one of an allowed page for anything but locks, presence, events, sessions and actions. Connections
      of other users of the machine are closed; a POST that does not say that it is
      `application/json`, with or without a body, with 415 (`notJSON`); and one of /v1 without a good token with 401
      (`unauthorized`), except for POST /v1/board/token.
security: [{}, { token: [] }]
paths:
  /:
    get:
      summary: The board's page; on loopback only.
      security: []
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The page, content: { text/html: {} } }
  /{file}:
    parameters: [{ name: file, in: path, required: true, schema: { type: string }, description: 'Such as board.js, board.css' }]
    get:
      summary: Its scripts and its style; on loopback only.
      security: []
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The file, content: { text/javascript: {}, text/css: {} } }
        '404': { $ref: '#/components/responses/Error', description: 'The page has no such file (`noRoute`).' }
  /v1/board/links:
    post:
      summary: A link that lets one browser into the board, once, within five minutes; on the Unix socket only.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The link, content: { application/json: { schema: { type: object, required: [url, expires], properties: { url: { type: string, description: 'http://board-NAME.localhost:PORT/#code=CODE, with a NAME of this run of the daemon' }, expires: { $ref: '#/components/schemas/Time' } } } } } }
        '503': { $ref: '#/components/responses/Error', description: 'There is no board (`unavailable`).' }
  /v1/board/token:
    post:
      summary: Redeems a link's code for a token; on loopback only. The token is good until it was not used for seven days, restarts of the daemon included.
      security: []
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [code], properties: { code: { type: string } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The token, content: { application/json: { schema: { type: object, required: [token], properties: { token: { type: string } } } } } }
        '401': { $ref: '#/components/responses/Error', description: 'The code was used, is too old, or none of this daemon''s (`unauthorized`).' }
  /v1/status:
    get:
      summary: How the daemon is doing.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The status, content: { application/json: { schema: { $ref: '#/components/schemas/Status' } } } }
  /v1/settings:
    get:
      summary: The settings that the daemon uses, and where each comes from.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The settings, content: { application/json: { schema: { $ref: '#/components/schemas/DaemonSettings' } } } }
  /v1/presence:
    get:
      summary: Every member, this one included; with `desk`, who edits an article of it, and which.
      parameters: [{ $ref: '#/components/parameters/desk' }]
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The members, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Presence' } } } } }
  /v1/locks:
    get:
      summary: Every article that someone holds, or waits for (state `pending`).
      parameters: [{ $ref: '#/components/parameters/desk' }]
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The locks, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Lock' } } } } }
  /v1/locks/{article}:
    parameters: [{ $ref: '#/components/parameters/article' }]
    get:
      summary: One article's lock, else the first claim that waits for it.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The lock, content: { application/json: { schema: { $ref: '#/components/schemas/Lock' } } } }
        '404': { $ref: '#/components/responses/Error', description: 'The article is free (`free`).' }
  /v1/locks/{article}/claim:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Claims an article that is free or orphaned. What this member holds already stays its own; the named session has it open, too.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { context: { $ref: '#/components/schemas/LockRequest/properties/context' }, resume: { $ref: '#/components/schemas/LockRequest/properties/resume' }, desk: { $ref: '#/components/schemas/LockRequest/properties/desk' }, title: { $ref: '#/components/schemas/LockRequest/properties/title' }, note: { $ref: '#/components/schemas/LockRequest/properties/note' }, session: { $ref: '#/components/schemas/LockRequest/properties/session' }, agent: { $ref: '#/components/schemas/LockRequest/properties/agent' }, revision: { $ref: '#/components/schemas/LockRequest/properties/revision' }, offline: { $ref: '#/components/schemas/LockRequest/properties/offline' }, above: { $ref: '#/components/schemas/LockRequest/properties/above' }, confirmed: { $ref: '#/components/schemas/LockRequest/properties/confirmed' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`held`' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`pending`: the claim waits for the acks of a majority (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: the lock or claim of somebody else is in the way' }
        '429': { $ref: '#/components/responses/Error', description: '`above` is too far ahead, or this machine keeps as many claims as it may (`limit`).' }
  /v1/locks/{article}/release:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Gives up a lock of this member, or a pending claim of it; says what was saved last.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { note: { $ref: '#/components/schemas/LockRequest/properties/note' }, revision: { $ref: '#/components/schemas/LockRequest/properties/revision' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`released`' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: somebody else holds it; `free`: nobody does' }
  /v1/locks/{article}/saved:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Records a save without releasing the article.
      description: |
        A repeated report changes nothing. With `claim`, the save is recorded even if that claim has just ended, so that
        the next holder learns of it.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { revision: { $ref: '#/components/schemas/LockRequest/properties/revision' }, base: { $ref: '#/components/schemas/LockRequest/properties/base' }, claim: { $ref: '#/components/schemas/LockRequest/properties/claim' }, session: { $ref: '#/components/schemas/LockRequest/properties/session' }, sequence: { $ref: '#/components/schemas/LockRequest/properties/sequence' }, changes: { type: [string, 'null'], enum: [saved, unsaved, possiblyUnsaved, null], description: 'The state after the save; default is `saved`' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`saved`' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`pending`: this member does not hold it yet, and nothing is recorded (policy quorum)' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: somebody else holds it (`notHeld`), or this member holds it under a later claim (`superseded`); `free`: nobody holds it' }
  /v1/locks/{article}/changes:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Reports whether a program has unsaved changes in an article that this member holds.
      description: |
        Each session has its own state, and so do all requests without one. The lock is unsaved while any of them is. Only a
        change of that summary reaches the network.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { session: { $ref: '#/components/schemas/LockRequest/properties/session' }, sequence: { $ref: '#/components/schemas/LockRequest/properties/sequence' }, cannotSave: { $ref: '#/components/schemas/LockRequest/properties/cannotSave' }, changes: { type: [string, 'null'], enum: [unsaved, possiblyUnsaved, unchanged, null], description: 'Default is `unsaved`' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`reported`' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: somebody else holds it (`notHeld`), or the session does not have it open (`superseded`); `free`: nobody holds it' }
  /v1/locks/{article}/why:
    parameters: [{ $ref: '#/components/parameters/article' }]
    get:
      summary: Explains who holds the article and by which rule, which claims lost, and whether this machine may save.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'The explanation, also of a free article', content: { application/json: { schema: { $ref: '#/components/schemas/Explanation' } } } }
  /v1/locks/{article}/revisions:
    parameters: [{ $ref: '#/components/parameters/article' }]
    get:
      summary: The recorded revisions of a held or free article.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'The last save, if there is one, and the names of the recent saves and their bases, oldest first', content: { application/json: { schema: { type: object, required: [known], properties: { last: { $ref: '#/components/schemas/Revision' }, known: { type: array, items: { type: string } } } } } } }
  /v1/folders:
    get:
      summary: What this machine's folder watcher has reported.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'No folders while no watcher runs', content: { application/json: { schema: { $ref: '#/components/schemas/FolderList' } } } }
    post:
      summary: Replaces that report, and announces the folders' names to colleagues. The report ends with the session.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [session, folders], properties: { session: { type: string }, folders: { type: array, maxItems: 16, items: { $ref: '#/components/schemas/FolderReport' } } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The new state, content: { application/json: { schema: { $ref: '#/components/schemas/FolderList' } } } }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
  /v1/folders/alerts:
    post:
      summary: Shows this machine's editor a message about a file, as an event and a desktop notification.
      description: With `session`, the notification of `fileHeld` has buttons that ask and wait in that session.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [event, article, text], properties: { event: { type: string, enum: [fileHeld, fileStale, fileArrived, fileChanged] }, article: { type: string }, text: { type: string, maxLength: 2048 }, session: { $ref: '#/components/schemas/LockRequest/properties/session' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The event, content: { application/json: { schema: { $ref: '#/components/schemas/Event' } } } }
  /v1/batch/claim:
    post:
      summary: Claims all of the articles, or none. Afterwards each claim stands alone.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [articles], properties: { articles: { $ref: '#/components/schemas/ArticleList' }, desk: { $ref: '#/components/schemas/LockRequest/properties/desk' }, note: { $ref: '#/components/schemas/LockRequest/properties/note' }, session: { $ref: '#/components/schemas/LockRequest/properties/session' }, agent: { $ref: '#/components/schemas/LockRequest/properties/agent' }, offline: { $ref: '#/components/schemas/LockRequest/properties/offline' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/BatchAnswer', description: '`held`' }
        '202': { $ref: '#/components/responses/BatchAnswer', description: '`pending` (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/BatchAnswer', description: '`refused`, with an answer for each article that is in the way' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine keeps as many claims as it may (`limit`).' }
  /v1/batch/release:
    post:
      summary: Releases all of the articles, or none.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [articles], properties: { articles: { $ref: '#/components/schemas/ArticleList' }, note: { $ref: '#/components/schemas/LockRequest/properties/note' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/BatchAnswer', description: '`released`' }
        '409': { $ref: '#/components/responses/BatchAnswer', description: '`refused`, with an answer for each article that this member does not hold' }
  /v1/presence/away:
    post:
      summary: Sets this editor's away note, or clears it if there is no `note`. Her next claim clears it too.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { note: { $ref: '#/components/schemas/LockRequest/properties/note' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: This member, content: { application/json: { schema: { $ref: '#/components/schemas/Presence' } } } }
  /v1/locks/{article}/take:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Takes an article over from whoever holds it, who is told.
      description: If the lock is unsaved, the answer waits up to 5 s for the holder's programs to save. Its lock has the result in `handover`.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { now: { $ref: '#/components/schemas/LockRequest/properties/now' }, undo: { $ref: '#/components/schemas/LockRequest/properties/undo' }, note: { $ref: '#/components/schemas/LockRequest/properties/note' }, session: { $ref: '#/components/schemas/LockRequest/properties/session' }, agent: { $ref: '#/components/schemas/LockRequest/properties/agent' }, revision: { $ref: '#/components/schemas/LockRequest/properties/revision' }, offline: { $ref: '#/components/schemas/LockRequest/properties/offline' }, reason: { $ref: '#/components/schemas/LockRequest/properties/reason' }, confirmed: { $ref: '#/components/schemas/LockRequest/properties/confirmed' }, from: { $ref: '#/components/schemas/LockRequest/properties/from' }, force: { $ref: '#/components/schemas/LockRequest/properties/force' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`held`' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`pending` (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`, for the reason that `refusal` names: `needsConfirmation`, the holder is here and did something in the last two minutes; `agentMustForce`, a program asks for what a person holds; `cutOff`, this machine is' }
  /v1/locks/{article}/wait:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Claims the article, else takes a place in the line for it, or keeps the one that this member has.
      description: |
        Whose turn it is gets the article without asking again. The line is ordered by when its members asked, and the
        waiting ends with the named session. With `Accept: text/event-stream` the answer lasts: its events are
        LockAnswers, the first at once and one more whenever something changes, until the article is held, cannot be had, or
        time is up; the last has no `more`. Such a stream is a connection of the named session, which it opens if need be:
        whoever loses it has ten seconds to ask again with the same session, and keeps its place. DELETE /v1/sessions/{session}
        leaves the line at once.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { desk: { $ref: '#/components/schemas/LockRequest/properties/desk' }, title: { $ref: '#/components/schemas/LockRequest/properties/title' }, note: { $ref: '#/components/schemas/LockRequest/properties/note' }, session: { $ref: '#/components/schemas/LockRequest/properties/session' }, agent: { $ref: '#/components/schemas/LockRequest/properties/agent' }, revision: { $ref: '#/components/schemas/LockRequest/properties/revision' }, seconds: { $ref: '#/components/schemas/LockRequest/properties/seconds' }, lasting: { $ref: '#/components/schemas/LockRequest/properties/lasting' }, question: { $ref: '#/components/schemas/LockRequest/properties/question' }, acksOnly: { $ref: '#/components/schemas/LockRequest/properties/acksOnly' }, above: { $ref: '#/components/schemas/LockRequest/properties/above' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`held`; or a stream' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`waiting`, or `pending` (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: this member holds it already' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine waits for as many articles as it may (`limit`).' }
  /v1/locks/{article}/unwait:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Leaves the line for an article.
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`left`' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: this member is not in line' }
  /v1/locks/{article}/give:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Hands an article over to another member; nobody else can get it in between.
      description: If the lock is unsaved, the answer waits up to 5 s for this member's programs to save.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [to], properties: { note: { $ref: '#/components/schemas/LockRequest/properties/note' }, to: { type: string, minLength: 1 } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`given`, to `next`' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`pending`: this member does not hold it yet (policy quorum)' }
        '400': { $ref: '#/components/responses/Error', description: 'The name means several members (`badRequest`).' }
        '404': { $ref: '#/components/responses/Error', description: 'There is no such member (`noEditor`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: somebody else holds it, or the other is not here; `free`: nobody holds it' }
  /v1/locks/{article}/ask:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Asks the holder for the article, and gets in line for it.
      description: |
        The holder is told by `asked`, and this member of the answer by `answered`, or by `given`. A holder who did nothing
        at all since it was asked, nor in the last two minutes, gives the article when the time is over; else it keeps it
        (`busy`). To ask whether the article may be saved (`check`) is to do something.

        A request without an answer expires 15 seconds after its time, also across restarts and sleep. This member then
        gets `answered` with the answer `expired`. After `later` it stays in line until an hour after the promised time.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { session: { $ref: '#/components/schemas/LockRequest/properties/session' }, message: { $ref: '#/components/schemas/LockRequest/properties/message' }, seconds: { type: [integer, 'null'], minimum: 1, maximum: 86400 } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`asked`, or `pending`: this member''s own claim waits for acks (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`free`: nobody holds it; `refused`: this member holds it, or the holder cannot be asked' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine waits for as many articles as it may (`limit`).' }
  /v1/locks/{article}/answer:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Answers whoever asks for an article that this member holds.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [answer], properties: { answer: { type: string, enum: [give, decline, later] }, seconds: { type: [number, 'null'], description: 'With `later`, in how many' }, to: { $ref: '#/components/schemas/LockRequest/properties/to' }, message: { $ref: '#/components/schemas/LockRequest/properties/message' } }, oneOf: [{ properties: { answer: { enum: [give, decline] } } }, { required: [seconds], properties: { answer: { const: later }, seconds: { type: integer, minimum: 1, maximum: 86400 } } }] } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`answered`; `given` when the answer was `give`' }
        '400': { $ref: '#/components/responses/Error', description: 'It is none of the three answers, or has no good time (`badRequest`).' }
        '404': { $ref: '#/components/responses/Error', description: 'There is no such member (`noEditor`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: nobody asks, or several do and none was named, or somebody else holds it; `free`: nobody holds it' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine gave as many answers as it may keep (`limit`).' }
  /v1/locks/{article}/check:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Whether the article may be saved under a token or a claim. Only 200 permits it; see Fencing.md.
      requestBody: { required: true, content: { application/json: { schema: { type: object, description: 'A `claim`, a `token`, both if they came together, or neither', properties: { revision: { $ref: '#/components/schemas/LockRequest/properties/revision' } }, anyOf: [{ properties: { claim: { $ref: '#/components/schemas/LockRequest/properties/claim' } } }, { properties: { token: { $ref: '#/components/schemas/LockRequest/properties/token' } } }] } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/CheckAnswer', description: '`current`' }
        '400': { $ref: '#/components/responses/Error', description: 'The token is not that of `claim`, or it came alone and the daemon knows two claims with it (`badRequest`).' }
        '409': { $ref: '#/components/responses/CheckAnswer', description: '`stale`, `staleCopy`, `orphaned`, `free` or `pending`' }
        '503': { $ref: '#/components/responses/CheckAnswer', description: '`unverified`: this machine cannot tell now' }
  /v1/history:
    get:
      summary: Who had which article, when, and how that ended, the newest last; as far as this daemon's journal tells.
      parameters:
        - { name: article, in: query, schema: { $ref: '#/components/schemas/ArticleID' }, description: Of one article only }
        - { name: editor, in: query, schema: { type: string, minLength: 1 }, description: 'Of one editor only: the name, or the member''s key or its first 8 digits or more' }
        - { name: desk, in: query, schema: { type: string, minLength: 1 }, description: Of one desk only }
        - { name: at, in: query, schema: { $ref: '#/components/schemas/Time' }, description: What was held at this time }
        - { name: since, in: query, schema: { $ref: '#/components/schemas/Time' }, description: What was held at this time or later }
        - { name: evidence, in: query, schema: { type: boolean, default: false }, description: Whether each tenure comes with its signed changes }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The tenures, content: { application/json: { schema: { $ref: '#/components/schemas/History' } } } }
        '404': { $ref: '#/components/responses/Error', description: 'Nobody of that name is known (`noEditor`), or no such desk (`noDesk`).' }
        '503': { $ref: '#/components/responses/Error', description: 'The journal could not be opened (`unavailable`).' }
  /v1/members:
    get:
      summary: The roster.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The members, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Member' } } } } }
  /v1/members/promote:
    post:
      summary: Makes a member an admin; admins only.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [member], properties: { member: { type: string, minLength: 1 }, confirmed: { $ref: '#/components/schemas/MemberRequest/properties/confirmed' } } } } } }
      responses: &memberResponses
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/MemberAnswer', description: It is so }
        '400': { $ref: '#/components/responses/Error', description: 'The name means several members; the message lists a word for each (`badRequest`).' }
        '403': { $ref: '#/components/responses/Error', description: 'This member may not, or it cannot be (`forbidden`).' }
        '404': { $ref: '#/components/responses/Error', description: 'Nobody is called so, or whoever was is removed (`noEditor`).' }
        '409': { $ref: '#/components/responses/MemberAnswer', description: 'Not yet: the text says what it would mean. Ask again with `confirmed`' }
  /v1/members/remove:
    post:
      summary: Removes a member for good; admins only. What it holds is free, its links are cut, and the newsroom's key is changed.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [member], properties: { member: { type: string, minLength: 1 }, reason: { $ref: '#/components/schemas/MemberRequest/properties/reason' }, confirmed: { $ref: '#/components/schemas/MemberRequest/properties/confirmed' } } } } } }
      responses: *memberResponses
  /v1/members/rekey:
    post:
      summary: Ends a member's key for good, and gives a code with which its editor goes on under a fresh one; admins only.
      description: |
        For a machine that was stolen, or whose home was copied. Whoever joins with the code has the articles that the old
        key held and nobody has claimed since, and counts among the editor's devices.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [member], properties: { member: { type: string, minLength: 1 }, reason: { $ref: '#/components/schemas/MemberRequest/properties/reason' }, confirmed: { $ref: '#/components/schemas/MemberRequest/properties/confirmed' } } } } } }
      responses: *memberResponses
  /v1/members/recover:
    post:
      summary: Makes a member an admin with the newsroom's recovery code, of longer standing than all others.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [code], properties: { member: { $ref: '#/components/schemas/MemberRequest/properties/member' }, code: { type: string, minLength: 1 }, confirmed: { $ref: '#/components/schemas/MemberRequest/properties/confirmed' } } } } } }
      responses: *memberResponses
  /v1/members/leave:
    post:
      summary: Has the asked daemon's member leave for good. An admin does not leave, but is removed.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { confirmed: { $ref: '#/components/schemas/MemberRequest/properties/confirmed' } } } } } }
      responses: *memberResponses
  /v1/members/rename:
    post:
      summary: Gives the asked daemon's member another name, at once.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { editor: { $ref: '#/components/schemas/MemberRequest/properties/editor' }, device: { $ref: '#/components/schemas/MemberRequest/properties/device' } }, anyOf: [{ required: [editor], properties: { editor: { type: string, minLength: 1 } } }, { required: [device], properties: { device: { type: string, minLength: 1 } } }] } } } }
      responses: *memberResponses
  /v1/sessions:
    post:
      summary: Opens a session, or one more connection of the session that is named, for as long as the answer is read.
      description: |
        Claims may name the session. Ten seconds after its last connection closed they are released, unless another session has the
        article open, too, or it was claimed without one; the same time is given after a restart of the daemon. The first event is
        `session`; `lost` and `moved` follow, of this session's articles, and `unverified` and `verified` of all own locks.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/SessionRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Events', description: An endless stream }
        '429': { $ref: '#/components/responses/Error', description: 'Too many streams or sessions (`limit`).' }
  /v1/sessions/{session}:
    parameters:
      - { name: session, in: path, required: true, schema: { $ref: '#/components/schemas/SessionID' } }
    delete:
      summary: Ends a session with all its connections, and releases what no other session of this member has open.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: What was released, content: { application/json: { schema: { type: object, required: [released], properties: { released: { type: array, items: { type: string } } } } } } }
        '404': { $ref: '#/components/responses/Error', description: 'It is not open, nor closed for less than ten seconds (`noSession`).' }
  /v1/sessions/{session}/activity:
    parameters:
      - { name: session, in: path, required: true, schema: { $ref: '#/components/schemas/SessionID' } }
    post:
      summary: Tells what the session's person does; to be told again whenever it changes, and at least every minute while it is active.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Activity' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: What was taken in, content: { application/json: { schema: { $ref: '#/components/schemas/Activity' } } } }
        '404': { $ref: '#/components/responses/Error', description: 'It is not open (`noSession`).' }
  /v1/devices:
    get:
      summary: The other machines that are the same editor's, by the word of this one, of the other, or of both.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The machines, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Device' } } } } }
    post:
      summary: Says of another machine that it is the same editor's, too. It counts once both have said so; then a claim on the one goes on on the other.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [member], properties: { member: { type: string, minLength: 1, description: 'The other machine: its name, its editor''s, or its member''s key or its first 8 digits or more' }, own: { type: [boolean, 'null'], default: true, description: Or false to take it back } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: All of them, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Device' } } } } }
        '403': { $ref: '#/components/responses/Error', description: 'It is no other member (`forbidden`).' }
        '429': { $ref: '#/components/responses/Error', description: 'There are eight already (`limit`).' }
  /v1/notices:
    get:
      summary: What this member lost or was answered, what others made of it (an admin, or a member no more), and, for admins, which keys two machines run with, that its editor has not seen, the oldest first. It outlasts restarts.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'Events, `removed`, `rekeyed`, `promoted`, `lost`, `answered` and `cloned`', content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Event' } } } } }
  /v1/notices/seen:
    post:
      summary: The editor has seen these notices; they are not shown again. What a program shows to nobody is not seen.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [notices], properties: { notices: { type: array, items: { type: string, pattern: '^[0-9]{1,16}-[0-9a-f]{64}$' } } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: Those that nobody had seen before, content: { application/json: { schema: { type: object, required: [seen], properties: { seen: { type: array, items: { type: string } } } } } } }
        '400': { $ref: '#/components/responses/Error', description: 'It is no notice''s id (`badRequest`).' }
  /v1/invites:
    get:
      summary: The invites that still let somebody in, the first to expire first. Nobody tells their codes again.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: All of them, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/OpenInvite' } } } } }
    post:
      summary: A code with which others join; admins only.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                expiresSeconds: { type: [integer, 'null'], minimum: 1, maximum: 31536000, default: 604800 }
                uses: { type: [integer, 'null'], minimum: 1, maximum: 1024, default: 1 }
                role: { type: [string, 'null'], enum: [editor, admin, null], default: editor }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The code, content: { application/json: { schema: { $ref: '#/components/schemas/Invitation' } } } }
        '403': { $ref: '#/components/responses/Error', description: 'This member is no admin (`forbidden`).' }
  /v1/invites/withdraw:
    post:
      summary: Takes an invite back, so that nobody else joins with it; admins only. Whoever joined stays.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [invite], properties: { invite: { type: string, pattern: '^[0-9a-fA-F]{1,64}$', description: 'Its id, or the first digits of it' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The invites that are left, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/OpenInvite' } } } } }
        '403': { $ref: '#/components/responses/Error', description: 'This member is no admin (`forbidden`).' }
        '404': { $ref: '#/components/responses/Error', description: 'No open invite, or several, begin so (`noInvite`).' }
  /v1/events:
    get:
      summary: A `snapshot`, losses and answers that nobody has seen, questions that wait for this editor's answer (`asked`), `caughtUp`, then whatever happens.
      description: |
        Until some seconds after the daemon's start `caughtUp` comes later, and what came before may lack who is here and what they hold.
        A message with an `id` and no data ends the beginning: from there on every event has an id. Whoever shows the last id that it got, in
        `after` or as `Last-Event-ID`, is told what happened since, each event once, and no snapshot. The daemon keeps at least the last 256
        events, and none across its restart: where it cannot go on, a new `snapshot` comes with `gap: true`. Actions are in it again; of each
        author those are new whose `meta.byline.stamp` is above the highest that was told.
        Every 15 s without news a comment says that the stream is alive. With `Accept: text/event-stream; heartbeat=1` the
        comment `heartbeat=1` comes first, and then every second.
      parameters:
        - { $ref: '#/components/parameters/desk' }
        - { name: article, in: query, schema: { $ref: '#/components/schemas/ArticleID' }, description: 'Of this article only; losses, questions and members are told all the same, as with `desk`' }
        - { $ref: '#/components/parameters/type' }
        - { name: after, in: query, schema: { type: string }, description: The id of the last event that was told }
        - { name: sessions, in: query, schema: { type: string }, description: 'Sessions that the stream keeps open, with commas between them: it is a connection of each, and opens new ones. So the tabs of a browser share one stream' }
        - { name: Last-Event-ID, in: header, schema: { type: string }, description: 'The same, as a browser''s EventSource sends it' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Events', description: An endless stream }
        '429': { $ref: '#/components/responses/Error', description: 'Too many streams (`limit`).' }
  /v1/devtools:
    get:
      summary: The last 50 events and what the API showed after each, as the import button of Redux DevTools takes them.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'The lifted state of Redux DevTools', content: { application/json: { schema: { type: object, required: [actionsById, computedStates, stagedActionIds, skippedActionIds, nextActionId, currentStateIndex] } } } }
  /metrics:
    get:
      summary: The daemon's figures in the text format of Prometheus.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The figures, content: { text/plain: { schema: { type: string } } } }
  /v1/actions:
    get:
      summary: What applications emitted that is still in their members' windows, in the order of their stamps.
      description: 'A window is a member''s last 1,000 actions of the last 24 hours, up to 1 MiB. Of more than 16 MiB from all members the newest are given.'
      parameters: [{ $ref: '#/components/parameters/type' }]
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The actions, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/EmittedAction' } } } } }
    post:
      summary: Tells the applications of all members an action, this member's included; once each, and each author's in order.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/ActionRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'It is on this machine''s disk, and reaches everybody', content: { application/json: { schema: { type: object, required: [id], properties: { id: { type: string, description: 'As in `meta.byline.id`' } } } } } }
        '400': { $ref: '#/components/responses/Error', description: 'It has no type, one that begins with `byline/`, or nests more than 32 levels deep (`badRequest`).' }
        '403': { $ref: '#/components/responses/Error', description: 'This machine is no member, or a clone of one (`forbidden`).' }
        '413': { $ref: '#/components/responses/Error', description: 'It says more than 16 KiB of JSON (`tooLarge`).' }
components:
  securitySchemes:
    token: { type: http, scheme: bearer, description: Wanted on loopback; see POST /v1/board/token }
  parameters:
    desk: { name: desk, in: query, description: 'Of this desk only; percent-encoded', schema: { type: string, minLength: 1 } }
    type: { name: type, in: query, description: 'Only actions whose type begins so; the newsroom''s own events count as `byline/`', schema: { type: string, minLength: 1 } }
    article: { name: article, in: path, required: true, description: 'Percent-encoded, 1 to 256 bytes when decoded', schema: { $ref: '#/components/schemas/ArticleID' } }
  requestBodies:
    Nothing: { required: true, content: { application/json: { schema: { type: object } } } }
  responses:
    MemberAnswer: { description: What became of it, content: { application/json: { schema: { $ref: '#/components/schemas/MemberAnswer' } } } }
    LockAnswer: { description: What became of it, content: { application/json: { schema: { $ref: '#/components/schemas/LockAnswer' } } } }
    BatchAnswer: { description: The result for all articles, content: { application/json: { schema: { $ref: '#/components/schemas/BatchAnswer' } } } }
    CheckAnswer: { description: What is known of the token, content: { application/json: { schema: { $ref: '#/components/schemas/CheckAnswer' } } } }
    Events:
      description: Server-Sent Events; `event` and `data.event` are one word
      content: { text/event-stream: { schema: { $ref: '#/components/schemas/Event' } } }
    Error: { description: What is wrong and what to do next, content: { application/problem+json: { schema: { $ref: '#/components/schemas/Error' } } } }
  schemas:
    Time: { type: string, format: date-time, description: 'RFC 3339, for people to read. Answers are in UTC with milliseconds; a query may use any offset and precision' }
    SessionID: { type: string, pattern: '^[0-9a-f]{32}$' }
    ArticleID: { type: string, minLength: 1, maxLength: 256, pattern: '^(?!\.{1,2}$)[^\x00-\x20\x7F-\x9F]([^\x00-\x1F\x7F-\x9F]*[^\x00-\x20\x7F-\x9F])?$', description: 'At most 256 bytes of UTF-8, of which each is to be seen' }
    Text: { type: [string, 'null'], pattern: '^[^\x00-\x1F\x7F-\x9F]*$', description: 'Without control characters; a limit is in bytes of UTF-8, of which a character has up to four' }
    Name: { type: [string, 'null'], minLength: 1 }
    ClaimID: { type: [string, 'null'], pattern: '^[0-9]{1,16}-[0-9a-f]{64}$' }
    Activity:
      type: object
      required: [state]
      properties:
        state: { type: string, enum: [active, idle], description: 'active: somebody did something just now; idle: nobody is there' }
        viewing: { type: [array, 'null'], maxItems: 8, items: { $ref: '#/components/schemas/ArticleID' }, description: 'The articles on the screen, held or not' }
    DaemonSettings:
      type: object
      required: [settings, file, changed]
      properties:
        settings:
          type: array
          items:
            type: object
            required: [name, value, origin]
            properties:
              name: { type: string, description: 'The option of bylined without its dashes, such as log-level' }
              value: { type: string, description: 'Several values are separated by commas' }
              origin: { type: string, description: '`command line`, an environment variable, the file with its line, or `default`' }
        file: { type: string, description: 'The path of the settings file, which may not exist' }
        changed: { type: array, items: { type: string }, description: 'The settings that a restart would change, because the file was edited' }
        problem: { type: string, description: 'The error in the file that would keep the daemon from starting again' }
    Device:
      type: object
      required: [holder, state]
      properties:
        holder: { $ref: '#/components/schemas/Holder' }
        state: { type: string, examples: [own, waiting, offered], description: 'own: both say so; waiting: only this machine does; offered: only the other' }
    Kind: { type: string, examples: [person, agent], description: 'agent: a program that works by itself' }
    FolderList:
      type: object
      required: [folders, alerts]
      properties:
        folders: { type: array, items: { $ref: '#/components/schemas/FolderReport' } }
        alerts: { type: array, items: { $ref: '#/components/schemas/Event' }, description: 'The last 20 events about files, oldest first' }
    FolderReport:
      type: object
      required: [name, path, mode, fileCount, files, openOutside, warnings]
      properties:
        name: { type: string, description: 'The beginning of its articles'' ids, at most 64 bytes; empty if it has not been read yet' }
        path: { type: string }
        mode: { type: string, examples: [share, copy] }
        fileCount: { type: integer }
        files: { type: array, description: 'Up to 200 files, newest first', items: { type: object, required: [article, modified], properties: { article: { type: string }, modified: { $ref: '#/components/schemas/Time' } } } }
        openOutside: { type: array, description: 'Files with a marker of another user or machine, and no lock', items: { type: object, required: [article, program], properties: { article: { type: string }, program: { type: string }, user: { type: [string, 'null'] } } } }
        warnings: { type: array, items: { type: string } }
    Revision:
      type: object
      required: [revision, by, at]
      properties: { revision: { type: string }, by: { $ref: '#/components/schemas/Holder' }, at: { $ref: '#/components/schemas/Time' } }
    Holder:
      type: object
      required: [member, editor, device, self, kind, agent]
      properties:
        kind: { $ref: '#/components/schemas/Kind' }
        agent: { type: [string, 'null'], description: 'The program that holds it on the editor''s machine' }
        member: { type: string, description: 'The member''s key, 64 hexadecimal digits' }
        editor: { type: string }
        device: { type: string }
        self: { type: boolean, description: Whether it is the asked daemon's own member }
    Lock:
      type: object
      required: [article, state, holder, term, token, claim, since, established, line, desk, title, note, reason, activity, lastActive, lastRevision, missing, seenBy]
      properties:
        article: { type: string }
        desk: { type: [string, 'null'] }
        title: { type: [string, 'null'] }
        state: { type: string, examples: [held, orphaned, unverified, pending] }
        holder: { $ref: '#/components/schemas/Holder' }
        term: { type: integer }
        token: { type: integer, maximum: 9007199254740991, description: The fencing token }
        claim: { type: string, description: '<lamport>-<member>' }
        since: { $ref: '#/components/schemas/Time' }
        note: { type: [string, 'null'] }
        established: { type: boolean, description: Whether a majority has acknowledged the claim }
        reason: { type: [string, 'null'], description: Why its holder took it over }
        activity: { type: [string, 'null'], examples: [active, idle], description: 'Whether its holder''s people are at work; null where nothing is known of them' }
        lastActive: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: 'When they last did something, to the minute' }
        lastRevision: { oneOf: [{ $ref: '#/components/schemas/Revision' }, { type: 'null' }], description: 'The last recorded save of the article' }
        context: { description: 'The JSON that the holder''s application attached to the claim; absent if there is none' }
        changes: { $ref: '#/components/schemas/ChangeStatus', description: 'Absent means unknown, never saved' }
        handover: { $ref: '#/components/schemas/HandoverReport', description: 'How the tenure before ended; absent if there is nothing to report' }
        away: { $ref: '#/components/schemas/AwayNote', description: The holder's away note }
        lasting: { type: boolean, description: 'True for an own lock that stays until it is released by hand; otherwise absent' }
        seenBy:
          description: How many of the members here are known to have the claim
          type: object
          required: [count, of]
          properties: { count: { type: integer }, of: { type: integer }, lowerBound: { type: boolean, description: 'True if more members may have it. The count is exact only for an own lock under the policy advisory' } }
        missing:
          description: Of an own pending claim, how many acks it lacks, and who has not given one
          type: [object, 'null']
          required: [count, members]
          properties: { count: { type: integer }, members: { type: array, items: { $ref: '#/components/schemas/Holder' } } }
        line: { type: array, items: { $ref: '#/components/schemas/Waiter' }, description: Who waits for it, the first first; empty for a pending claim }
    Waiter:
      type: object
      required: [who, asks, note]
      properties:
        who: { $ref: '#/components/schemas/Holder' }
        note: { type: [string, 'null'] }
        asks: { type: boolean, description: Whether it asks the holder for it and has no answer yet }
    LockRequest:
      description: What is asked about one article. Each verb heeds the fields that name it, and those that name none. A null is as good as none.
      type: object
      properties:
        desk: { $ref: '#/components/schemas/Text', maxLength: 64, description: 'claim, wait: the section; at most 64 bytes' }
        title: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'claim, wait: the headline; at most 256 bytes' }
        note: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'claim, take, wait: a word to the others, in line and with the claim; release, give: a note for the next holder; at most 256 bytes' }
        session: { type: [string, 'null'], pattern: '^[0-9a-f]{32}$', description: 'claim, take, wait, ask: the session with which that ends; saved, changes: the session that reports' }
        agent: { $ref: '#/components/schemas/Text', maxLength: 64, description: 'claim, take, wait: the program that asks by itself, at most 64 bytes; default is the session''s' }
        revision: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'claim, take, wait: that of the asker''s copy, who is warned if another was saved last; release, saved: what was saved, as the CMS names it, for whoever claims next; check: what the text to be saved was made from; at most 128 bytes' }
        offline: { type: [boolean, 'null'], default: false, description: 'claim, take: a colleague''s article although this machine is cut off, or alone without knowing that the holder has left' }
        above: { type: [integer, 'null'], minimum: 0, maximum: 9007199254740991, description: 'claim, wait: a token that the claim must exceed, because the CMS has seen it; at most 2^24 above the daemon''s Lamport clock' }
        reason: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'take: why, for whoever has it; at most 256 bytes' }
        confirmed: { type: [boolean, 'null'], default: false, description: 'take: whether somebody was asked, because the holder may be at work; claim in a session: a person has just asked for it, so it verifies a lock while the daemon is alone' }
        from: { type: [string, 'null'], description: 'take: of whom that was asked: a name, or a member''s key; should another hold it by now, it is refused with needsConfirmation again' }
        force: { type: [boolean, 'null'], default: false, description: 'take: whether a program takes it from a person all the same' }
        to: { $ref: '#/components/schemas/Name', description: 'give (required), answer (needed when several ask): an editor''s name, a device''s, or a member''s key or its first 8 digits or more' }
        answer: { type: [string, 'null'], enum: [give, decline, later, null], description: 'answer (required)' }
        message: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'ask, answer: at most 256 bytes' }
        seconds: { type: [number, 'null'], minimum: 0, maximum: 31622400, description: 'ask: how long the holder may take, 1 to 86400, default 120; less than 30 is raised to that. answer, `later` (required): in how many, 1 to 86400. wait: how long, also across restarts and sleep; default is as long as it takes' }
        lasting: { type: [boolean, 'null'], default: false, description: 'wait: whether the claim stays when the session ends' }
        question: { type: [string, 'null'], description: 'wait, in a stream: the `question` that the holder was asked, whose no ends the waiting' }
        acksOnly: { type: [boolean, 'null'], default: false, description: 'wait, in a stream: only for the acks of a claim that was made already (policy quorum), and never in line' }
        token: { type: [integer, 'null'], minimum: 0, maximum: 9007199254740991, description: 'check: the token to check. With `claim`, it must be that claim''s token' }
        claim: { $ref: '#/components/schemas/ClaimID', description: 'check: the claim to check (a lock''s `claim`); default is whatever this member holds. Two sides of a partition can give one token to two claims. saved: the claim that permitted the save' }
        base: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'saved: the revision that the text was made from; default is the one that the holder named last' }
        context: { description: 'claim: any JSON of at most 1,024 bytes, which every member sees in the lock' }
        resume: { $ref: '#/components/schemas/ClaimID', description: 'claim: the session''s earlier claim; refused with `superseded` if anyone, this member included, has begun another tenure since' }
        changes: { type: [string, 'null'], examples: [unsaved, possiblyUnsaved, unchanged, saved], description: 'changes, saved: the state of the program''s text' }
        cannotSave: { type: [boolean, 'null'], default: false, description: 'changes: answers a yield, so that it need not wait for this program' }
        sequence: { type: [integer, 'null'], minimum: 0, maximum: 9007199254740991, description: 'changes, saved: rises with each report of a session; a state with a lower one is ignored' }
        now: { type: [boolean, 'null'], default: false, description: 'take: without letting the holder save first' }
        undo: { type: [boolean, 'null'], default: false, description: 'take: back, within 10 minutes of a loss and without confirmation; else refused with `nothingToUndo`' }
    ArticleList: { type: array, minItems: 1, maxItems: 16, items: { $ref: '#/components/schemas/ArticleID' } }
    BatchAnswer:
      type: object
      required: [outcome, text, answers]
      properties:
        outcome: { type: string, examples: [held, pending, released, refused] }
        text: { type: string }
        answers: { type: array, items: { $ref: '#/components/schemas/LockAnswer' } }
    ChangeStatus:
      description: What a holder's programs have reported about the text
      type: object
      required: [state, since]
      properties:
        state: { type: string, examples: [unchanged, saved, possiblyUnsaved, unsaved] }
        since: { $ref: '#/components/schemas/Time' }
        revision: { type: string, description: 'saved: the revision, if the save has a name' }
    HandoverReport:
      description: How a tenure ended for its text
      type: object
      required: [from, state, text]
      properties:
        from: { $ref: '#/components/schemas/Holder' }
        state: { type: string, examples: [saved, unchanged, unsaved, possiblyUnsaved, unknown] }
        since: { $ref: '#/components/schemas/Time' }
        revision: { type: string }
        note: { type: string, description: That holder's note for the next one }
        text: { type: string }
    AwayNote:
      type: object
      required: [note, since]
      properties:
        note: { type: string }
        since: { $ref: '#/components/schemas/Time' }
    Explanation:
      type: object
      required: [article, sentences, lost, check, maySave]
      properties:
        article: { type: string }
        sentences: { type: array, items: { type: string } }
        lock: { $ref: '#/components/schemas/Lock' }
        rule: { type: string, examples: [unopposed, takeover, highestTerm, established, lowestStamp, lowestMember, majority] }
        lost: { type: array, items: { type: object, required: [holder, claim, term], properties: { holder: { $ref: '#/components/schemas/Holder' }, claim: { type: string }, term: { type: integer }, reason: { type: string } } } }
        check: { type: string, examples: [current, stale, free, pending, unverified], description: The outcome of a check without token and revision }
        maySave: { type: boolean }
    SessionRequest:
      type: object
      properties:
        session: { type: [string, 'null'], pattern: '^[0-9a-f]{32}$' }
        agent: { $ref: '#/components/schemas/Text', maxLength: 64, description: The program that works in it by itself; left out where a person uses it }
    LockAnswer:
      type: object
      required: [outcome, text, lock]
      properties:
        outcome: { type: string, examples: [held, pending, waiting, asked, refused, released, given, answered, left, free, saved, reported] }
        article: { type: string, description: Only in a BatchAnswer }
        text: { type: string, description: 'What became of it, and what can be done where it was refused' }
        message: { type: string, deprecated: true, description: 'The same as `text`; absent with status 200' }
        lock: { oneOf: [{ $ref: '#/components/schemas/Lock' }, { type: 'null' }], description: 'The article''s lock now' }
        place: { type: integer, minimum: 1, description: 'waiting: the place in line' }
        next: { $ref: '#/components/schemas/Holder', description: 'released, given: who gets it; answered: who asked; refused: for whom it is kept' }
        refusal:
          type: string
          examples: [heldByOther, pendingOther, keptForOther, cutOff, needsConfirmation, agentMustForce, notHeld, heldBySelf, notInLine, absent, notAsked, askedByMany, declined, expired, superseded, unsaved, nothingToUndo]
          description: 'refused: why'
        warning: { type: string, description: 'held, pending: another revision was saved last than the asker''s, or a colleague holds a similar id; in words' }
        question: { type: string, description: 'asked: the question''s id; the notice of its answer has the same' }
        seconds: { type: integer, minimum: 30, description: 'asked: how long the holder has; a shorter time was raised to 30' }
        more: { type: boolean, description: 'In a stream: the request goes on, and another answer follows' }
    CheckAnswer:
      type: object
      required: [outcome, text, lock]
      properties:
        outcome: { type: string, examples: [current, stale, staleCopy, orphaned, free, pending, unverified] }
        text: { type: string, description: 'What that means, and what to do before saving' }
        message: { type: string, deprecated: true, description: 'The same as `text`; absent with status 200' }
        lock: { oneOf: [{ $ref: '#/components/schemas/Lock' }, { type: 'null' }], description: 'The article''s lock, or the pending claim' }
        connectivity: { $ref: '#/components/schemas/Connectivity' }
        lastContact: { $ref: '#/components/schemas/Time', description: 'When a colleague was last heard; absent while connected, and if none ever was' }
        warning: { type: string, description: 'current: the daemon has never seen the revision, which may have been saved while it was away' }
    Connectivity: { type: string, examples: [connected, alone, cutOff], description: 'A daemon permits saves only while it is connected or alone' }
    Presence:
      type: object
      required: [member, editor, device, state, self, own, editing, kind, viewing, agents, activity, lastActive, lastHeard]
      properties:
        member: { type: string }
        editor: { type: string }
        device: { type: string }
        state: { type: string, examples: [here, quiet, gone] }
        self: { type: boolean }
        editing: { type: array, items: { type: string }, description: The articles that it holds }
        viewing: { type: array, items: { type: string }, description: The articles that its people have open }
        kind: { $ref: '#/components/schemas/Kind' }
        activity: { type: [string, 'null'], examples: [active, idle] }
        lastActive: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }] }
        agents: { type: array, description: What programs on its machine hold, items: { type: object, required: [agent, editing], properties: { agent: { type: string }, editing: { type: array, items: { type: string } } } } }
        lastHeard: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }] }
        role: { type: string, examples: [editor, admin] }
        own: { type: boolean, description: 'Whether it is another machine of this editor, by the word of both' }
        away: { $ref: '#/components/schemas/AwayNote' }
        changes: { type: object, additionalProperties: { $ref: '#/components/schemas/ChangeStatus' }, description: 'The reported state of the articles in `editing`' }
        folders: { type: array, items: { type: string }, description: 'The names of the folders that it watches' }
    Member:
      type: object
      required: [member, editor, device, role, self, kind, provisional]
      properties:
        kind: { $ref: '#/components/schemas/Kind' }
        member: { type: string }
        editor: { type: string }
        device: { type: string }
        role: { type: string, examples: [editor, admin] }
        self: { type: boolean }
        joined: { $ref: '#/components/schemas/Time' }
        provisional: { type: boolean, description: 'It came with an invite, and no admin''s daemon has heard of it yet' }
        votes: { type: boolean, description: 'Whether its acks count; only under the policy quorum' }
        version: { type: string, description: 'The version of its daemon, if that was heard since this daemon started' }
        tooOld: { type: boolean, description: 'Present and true if its daemon is too old to work with this one' }
    OpenInvite:
      type: object
      required: [invite, by, role, usesLeft, expires]
      properties:
        invite: { type: string, description: 'Its id' }
        by: { $ref: '#/components/schemas/Holder' }
        role: { type: string, examples: [editor, admin] }
        usesLeft: { type: integer }
        expires: { $ref: '#/components/schemas/Time' }
    Invitation:
      type: object
      required: [code, expires]
      properties:
        code: { type: string, description: 'What to give to `byline join`: 56 capital letters and digits in groups of 7, with hyphens between them', examples: [05M8G2R-4Q7ZTK1-XW3N9PB-H6CVD0E-JSY2A8F-GM5R4T7-Q1ZKX9W-N3PBH6C] }
        expires: { $ref: '#/components/schemas/Time' }
    MemberRequest:
      type: object
      properties:
        member: { $ref: '#/components/schemas/Name', description: 'Who is meant: an editor''s or a device''s name, or a member''s key or its first 8 digits or more' }
        code: { $ref: '#/components/schemas/Name', description: 'recover: the code that was printed when the newsroom was founded, or a text that contains it' }
        editor: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'rename: the editor''s new name' }
        device: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'rename: the machine''s new name' }
        reason: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'remove, rekey: why, for everybody' }
        confirmed: { type: [boolean, 'null'], default: false, description: 'Whether the asker knows what it means' }
    MemberAnswer:
      type: object
      required: [outcome, text, member]
      properties:
        outcome: { type: string, examples: [done, needsConfirmation] }
        text: { type: string, description: 'What became of it, or what it would mean' }
        member: { $ref: '#/components/schemas/Holder', description: 'Whose place it is; to confirm, name its key' }
        invitation: { $ref: '#/components/schemas/Invitation', description: 'rekey, once it is done: the code for the editor' }
    Status:
      type: object
      required: [newsroom, name, policy, self, peers, members, cutOff, discovery, stateDigest, pending, lamport, version, instance, pid, port, board, warnings, counters]
      properties:
        newsroom: { type: string }
        name: { type: string }
        policy: { type: string, examples: [advisory, quorum] }
        self: { type: object, required: [member, editor, device], properties: { member: { type: string }, editor: { type: string }, device: { type: string } } }
        peers: { type: integer, description: Members here, itself not counted }
        members: { type: integer }
        cutOff: { type: boolean, description: 'Whether a colleague''s article can be claimed only with `offline`. Under the policy quorum that is so only while the daemon hears nobody' }
        connectivity: { $ref: '#/components/schemas/Connectivity' }
        undoable: { type: array, items: { type: string }, description: 'The articles that this editor may take back, the latest loss first' }
        cutOffReason: { type: string, examples: [listening, sleeping, unheard, syncing, noMajority, suspectedPartition, unreachable, awaitingGateway, hearsNobody] }
        lastContact: { $ref: '#/components/schemas/Time', description: When a colleague was last heard; absent if none ever was }
        discovery: { type: string }
        stateDigest: { type: string }
        pending: { type: array, items: { type: string }, description: Articles that this member waits for the acks of }
        lamport: { type: integer }
        version: { type: string }
        instance: { type: string }
        pid: { type: integer }
        port: { type: integer }
        board:
          type: object
          required: [url, message]
          properties:
            url: { type: [string, 'null'], description: Where browsers find it }
            message: { type: [string, 'null'], description: Why there is none }
        warnings: { type: array, items: { type: string } }
        counters: { type: object, additionalProperties: { type: integer } }
        peerVersions:
          type: array
          description: The version of each other member
          items:
            type: object
            required: [member, editor, device, tooOld]
            properties:
              member: { type: string }
              editor: { type: string }
              device: { type: string }
              version: { type: string, description: 'Absent if its daemon was not heard since this daemon started' }
              tooOld: { type: boolean, description: 'Whether its daemon is too old to work with this one' }
    History:
      type: object
      required: [tenures, cut, begins]
      properties:
        tenures: { type: array, items: { $ref: '#/components/schemas/PastTenure' }, description: 'By their beginnings; at most 1,000, the newest' }
        cut: { type: boolean, description: Whether older ones were left out }
        begins: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: When the oldest change in the journal was learned of }
    PastTenure:
      type: object
      required: [text, article, holder, claim, token, since, learned, desk, title, note, end]
      properties:
        text: { type: string, description: 'All that, in words' }
        article: { type: string }
        desk: { type: [string, 'null'] }
        title: { type: [string, 'null'] }
        note: { type: [string, 'null'] }
        holder: { $ref: '#/components/schemas/Holder' }
        claim: { type: string, description: '<lamport>-<member>, as it was claimed last' }
        token: { type: integer, maximum: 9007199254740991 }
        since: { $ref: '#/components/schemas/Time', description: By the holder's clock }
        learned: { $ref: '#/components/schemas/Time', description: 'By the clock of this daemon, or of the one that told it of what it had missed' }
        end:
          description: Null while nothing is known to have ended it
          type: [object, 'null']
          required: [way, revision, by, at, learned]
          properties:
            revision: { type: [string, 'null'], description: 'The last save that the holder recorded in this tenure' }
            handover: { $ref: '#/components/schemas/HandoverReport' }
            way: { type: string, examples: [released, given, takenOver, lost, succeeded, unknown] }
            by: { oneOf: [{ $ref: '#/components/schemas/Holder' }, { type: 'null' }], description: 'given: to whom it was left; else who had it instead' }
            at: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }] }
            learned: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }] }
        changes:
          description: The changes that tell of it, as they were learned of; only with evidence=true
          type: array
          items:
            type: object
            required: [change, claim, learned, content, signature]
            properties:
              change: { type: string, examples: [claimed, claimedAgain, certified, released] }
              claim: { type: string }
              learned: { $ref: '#/components/schemas/Time' }
              content: { type: string, contentEncoding: base64, description: 'What the holder signed: a Statement of byline.proto' }
              signature: { type: string, contentEncoding: base64, description: 'Ed25519 over content, by the key that is the holder''s member id' }
    Event:
      description: Whatever a watcher can be told. Each event has the fields that name it, and those that name none.
      type: object
      required: [event, text]
      properties:
        event:
          type: string
          examples: [snapshot, claimed, released, offered, given, asked, answered, yield, blocked, fileHeld, fileStale, fileArrived, fileChanged, line, taken, orphaned, restored, pending, withdrawn, lost, cloned, forked, revisionForked, inviteOverused, unverified, verified, removed, rekeyed, promoted, left, renamed, session, moved, caughtUp, memberHere, memberGone, seen, refreshed, action, overflow]
        text: { type: string, description: 'What happened, said to this daemon''s editor' }
        article: { type: string, description: 'What it is about, unless that is people, several articles or this reader' }
        desk: { type: [string, 'null'], description: 'The desk of the claim that changed' }
        lock: { oneOf: [{ $ref: '#/components/schemas/Lock' }, { type: 'null' }], description: 'The article''s lock now, unless it is free; pending: the claim' }
        by: { oneOf: [{ $ref: '#/components/schemas/Holder' }, { type: 'null' }], description: 'lost: who has it; given: who left it, null where this member waited and nobody did; asked, answered: who speaks; withdrawn: who claimed; cloned: whose key two machines run with; forked: who contradicts itself; revisionForked: who saved the other revision; removed, rekeyed, promoted: the admin who did it, absent for the recovery code' }
        member: { $ref: '#/components/schemas/Holder', description: 'removed, rekeyed, promoted, left, renamed: who' }
        to: { $ref: '#/components/schemas/Holder', description: 'offered: to whom' }
        line: { type: array, items: { $ref: '#/components/schemas/Waiter' }, description: 'line: who waits now, the first first' }
        reason: { type: string, examples: [tie, takenOver, away, outvoted, unanswered, expired, continued, unwritten, undone, removed], description: 'lost' }
        why: { type: [string, 'null'], description: 'lost, removed, rekeyed: why, in the words of whoever took it over or removed the member; unverified: the cause and what to do' }
        since: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: 'lost: when the other got it' }
        answer: { type: [string, 'null'], examples: [decline, later, busy, expired], description: 'answered: what the holder says, or `expired` if the request ran out of time; `by` is then the present holder, or this member if there is none' }
        message: { type: [string, 'null'], description: 'asked, answered: a word to the other' }
        seconds: { type: [integer, 'null'], description: 'asked: how long this editor may still take; answered, `later`: in how many' }
        notice: { type: [string, 'null'], description: 'lost, answered, cloned, removed, rekeyed, promoted: the notice''s id, where there is one; it is told as it happens, and again at the beginning of a stream until it was seen. Of an answer it is its question''s' }
        notices: { type: array, items: { type: string }, description: 'seen: the notices that this editor has seen' }
        at: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: 'lost, answered, cloned: when it was noticed, by this machine''s clock' }
        session: { oneOf: [{ $ref: '#/components/schemas/SessionID' }, { type: 'null' }], description: 'session, moved: the session that the event is for; lost: the first of `sessions`' }
        articles: { type: array, items: { type: string }, description: 'session: what it holds or waits for' }
        unverified: { type: array, items: { type: string }, description: 'session: what of that this machine cannot vouch for now' }
        goesOn: { type: string, examples: [elsewhere, here, nowhere], description: 'moved: in a newer session until that ends; in this one again; or nowhere, for its editor released it' }
        sessions: { type: array, items: { $ref: '#/components/schemas/SessionID' }, description: 'lost, yield: which have or had it open' }
        hosts: { type: array, items: { type: string }, description: 'cloned: where the two machines are, as far as that is known' }
        presence: { type: array, items: { $ref: '#/components/schemas/Presence' }, description: 'snapshot: all members; memberHere, memberGone: the one; refreshed: those who look different, as in their activity' }
        locks: { type: array, items: { $ref: '#/components/schemas/Lock' }, description: 'snapshot: all; refreshed: those that look different, as in who has seen them' }
        daemon: { $ref: '#/components/schemas/DaemonSummary', description: 'snapshot, and refreshed where it changed' }
        action: { $ref: '#/components/schemas/EmittedAction', description: 'action' }
        actions: { type: array, items: { $ref: '#/components/schemas/EmittedAction' }, description: 'snapshot: what is in the members'' windows, as GET /v1/actions gives it' }
        undoUntil: { $ref: '#/components/schemas/Time', description: 'lost: until when the article can be taken back' }
        gap: { type: boolean, description: 'snapshot: the stream was to go on after an event that the daemon does not know any more' }
    DaemonSummary:
      description: 'What people should know of this daemon, as GET /v1/status has it, too'
      type: object
      required: [name, policy, cutOff, version, instance, warnings]
      properties:
        name: { type: string, description: 'The newsroom''s' }
        policy: { type: string, examples: [advisory, quorum] }
        cutOff: { type: boolean, description: 'Whether a colleague''s article can be claimed only with `offline`. Under the policy quorum that is so only while the daemon hears nobody' }
        connectivity: { $ref: '#/components/schemas/Connectivity' }
        version: { type: string }
        instance: { type: string, description: This run of the daemon }
        warnings: { type: array, items: { type: string } }
        foldersVersion: { type: integer, description: 'Changes whenever GET /v1/folders does; absent while no folder watcher runs' }
    ActionRequest:
      description: A Flux Standard Action
      type: object
      required: [type]
      properties:
        type: { type: string, minLength: 1, maxLength: 128, pattern: '^(?!byline/)[^\x00-\x1F\x7F-\x9F]+$', description: 'Such as chat/said; at most 128 bytes of UTF-8' }
        payload: { description: 'Any JSON; numbers are passed on exactly as written' }
        error: { type: [boolean, 'null'], description: Whether the payload is an error }
        meta: { type: [object, 'null'], description: 'The application''s own remarks' }
    EmittedAction:
      description: A Flux Standard Action with who emitted it
      type: object
      required: [type, meta]
      properties:
        type: { type: string }
        payload: { description: 'Any JSON; numbers are passed on exactly as written' }
        error: { type: boolean }
        meta:
          type: object
          required: [byline]
          properties:
            byline:
              description: From the entry that the author signed, never from what the application says
              type: object
              required: [id, stamp, by, at, window]
              properties:
                id: { type: string, description: '<stamp>-<member>' }
                stamp: { type: integer, maximum: 9007199254740991, description: 'All actions are ordered by stamp, and within a stamp by member; each author''s rise' }
                by: { $ref: '#/components/schemas/Holder' }
                at: { $ref: '#/components/schemas/Time' }
                window: { type: boolean, description: 'Whether it was emitted before the reader could listen' }
    Error:
      description: A problem document (RFC 9457)
      type: object
      required: [error, status, detail, message]
      properties:
        error: { type: string, examples: [badRequest, badArticle, unauthorized, forbidden, free, noSession, noEditor, noDesk, noInvite, noRoute, wrongMethod, tooLarge, notJSON, misdirected, limit, internal, unavailable] }
        status: { type: integer, description: The HTTP status }
        detail: { type: string, description: 'The thing, the cause or limit, and what to do next' }
        message: { type: string, deprecated: true, description: 'The same as `detail`' }
        field: { type: string, description: 'The field of the request''s body that is wrong, if it is one' }
