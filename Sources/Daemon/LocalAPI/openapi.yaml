openapi: 3.1.0
info:
  title: Byline's local API
  version: 0.24.0
  description: |
    `bylined` serves this API on its Unix socket for its user's programs, and on loopback TCP for its user's
    browsers (see `byline board`). Bodies are JSON. Article ids are percent-encoded in paths, with "/" as %2F,
    and are normalized to Unicode normal form C.

    Every error response has the `Error` schema, and any operation may return an error status that is not
    listed. Value sets such as `state`, `outcome` and `event` are open: a newer daemon may return other
    values. A field without a value is null if its schema allows that, and absent otherwise; treat both alike.
    A `text` field is a human-readable sentence without an initial capital or a final period. Text from other
    members in it cannot control a terminal.

    Every GET route also supports HEAD. The daemon honours `Expect: 100-continue`. It answers a request with
    `Upgrade` in HTTP/1.1, and then closes the connection. Every response to a browser has a
    `Date` header, which CORS exposes. Compare the API's times with it, and not with the browser's clock.
servers:
  - url: http://localhost
    description: |
      byline.sock in the daemon's home, such as ~/.local/state/byline/byline.sock. For the default home,
      $XDG_RUNTIME_DIR/byline/byline.sock is a link to it. The `Server` response header contains the daemon's
      version, as in `bylined/0.24.0`. Beyond 512 open connections, a further one waits for at most a second, and
      then gets status 503 with the error `limit`.
  - url: http://127.0.0.1:7948
    description: |
      The board's listener. The `board` field of GET /v1/status contains its actual port.

      A browser opens at most six connections per host name, and each open stream (GET /v1/events, POST
      /v1/sessions) uses one. A page from an allowed origin that may be open in several tabs has two options.
      Each tab can use its own host name, http://LABEL.localhost:7948, where LABEL consists of letters, digits
      and hyphens. Or the tabs can share one stream through a SharedWorker, as the board does (follower.js).

      The daemon closes connections from other users of the machine. It returns 421 (`misdirected`) if `Host`
      is not the board's. It returns 403 (`forbidden`) if `Origin` is neither the board's nor an allowed
      origin, if another site sent the request (`Sec-Fetch-Site`), or if an allowed origin requests anything
      other than locks, presence, events, sessions and actions. It returns 415 (`notJSON`) for a POST whose
      content type is not `application/json`, even without a body. It returns 401 (`unauthorized`) for a /v1
      request without a valid token, except for POST /v1/board/token. Another site may only navigate to the
      board's page, and only under the host name of this run's links. A tab that opens /?connect
      is redirected there, and the board asks the editor whether the site may have a code.
security: [{}, { token: [] }]
tags:
  - name: Locks
    description: >-
      `claim` and `release` return `{outcome, lock}`. The status is 202 if the claim is pending, and 409 if
      the request is refused, with the reason in `refusal`. The batch routes return `{outcome, answers}`.
  - name: Waiting and hand-over
    description: >-
      These routes return `{outcome, lock}`. Status 202 means that you are waiting, have asked, or have a
      pending claim.
  - name: Saves
  - name: Sessions and presence
  - name: Events and actions
  - name: Folders
  - name: Documents and this machine
    description: >-
      These routes serve only the board's own origin and the Unix socket. A failure has status 400 if the
      request is invalid, 403 if the file is outside the watched folders or may not be opened, and otherwise
      409 with the code `failed`. The answers of `diff` and `merge` are English, unless the request's
      `Accept-Language` asks for another of Byline's languages.
  - name: Members and invites
    description: >-
      If a change of membership needs confirmation, the status is 409 and `text` describes the consequences.
      Repeat the request with `"confirmed": true`.
  - name: Seats
    description: >-
      The routes that only a gateway serves, under `/v1/seat`, are in `components.pathItems` of openapi.yaml.
  - name: The daemon and the board
paths:
  /:
    get:
      tags: [The daemon and the board]
      summary: Returns the board's page. Loopback only.
      security: []
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The page, content: { text/html: {} } }
  /{file}:
    parameters: [{ name: file, in: path, required: true, schema: { type: string }, description: 'Such as board.js, board.css' }]
    get:
      tags: [The daemon and the board]
      summary: Returns a script or style sheet of the board. Loopback only.
      security: []
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The file, content: { text/javascript: {}, text/css: {} } }
        '404': { $ref: '#/components/responses/Error', description: 'The board has no such file (`noRoute`).' }
  /languages/{catalogue}:
    parameters: [{ name: catalogue, in: path, required: true, schema: { type: string }, description: 'index.json, or a language''s file, such as de.json' }]
    get:
      tags: [The daemon and the board]
      summary: Returns the list of languages, or one language's translations. Loopback only.
      security: []
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'A list of `code` and `name`, or a catalogue with `name`, `plurals` and `messages`', content: { application/json: {} } }
        '404': { $ref: '#/components/responses/Error', description: 'Byline has no such language (`noRoute`).' }
  /v1/language:
    get:
      tags: [The daemon and the board]
      summary: Returns the language of the editor's messages.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The setting, content: { application/json: { schema: { $ref: '#/components/schemas/LanguageSetting' } } } }
    post:
      tags: [The daemon and the board]
      summary: Chooses the language, at once and across restarts. Without one, the locale decides.
      requestBody: { content: { application/json: { schema: { type: object, properties: { language: { type: [string, 'null'], description: A code from /languages/index.json } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The setting afterwards, content: { application/json: { schema: { $ref: '#/components/schemas/LanguageSetting' } } } }
        '400': { $ref: '#/components/responses/Error', description: 'Byline has no such language (`badRequest`).' }
  /v1/board/links:
    post:
      tags: [The daemon and the board]
      summary: Creates a single-use link that signs one browser in to the board within five minutes. Unix socket only.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The link, content: { application/json: { schema: { type: object, required: [url, expires], properties: { url: { type: string, description: 'http://board-NAME.localhost:PORT/#code=CODE, where NAME is specific to this run of the daemon' }, expires: { $ref: '#/components/schemas/Time' } } } } } }
        '503': { $ref: '#/components/responses/Error', description: 'The board is not running (`unavailable`).' }
  /v1/board/token:
    post:
      tags: [The daemon and the board]
      summary: Exchanges a link's code for a token. Loopback only. The token survives daemon restarts, and expires after seven days without use.
      security: []
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [code], properties: { code: { type: string } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The token, content: { application/json: { schema: { type: object, required: [token], properties: { token: { type: string } } } } } }
        '401': { $ref: '#/components/responses/Error', description: 'The code was already used, has expired, or was not issued by this daemon (`unauthorized`).' }
  /v1/board/origins:
    get:
      tags: [The daemon and the board]
      summary: Lists the origins whose pages may use the API.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The origins, content: { application/json: { schema: { $ref: '#/components/schemas/AllowedOrigins' } } } }
    post:
      tags: [The daemon and the board]
      summary: Allows an origin or removes it, at once and across restarts. It does not affect guest accounts.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [origin, allowed], properties: { origin: { type: string, description: 'As a browser writes it, such as https://cms.example' }, allowed: { type: boolean } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The origins afterwards, content: { application/json: { schema: { $ref: '#/components/schemas/AllowedOrigins' } } } }
        '400': { $ref: '#/components/responses/Error', description: 'The origin is invalid, or is the board''s own (`badRequest`).' }
        '403': { $ref: '#/components/responses/Error', description: 'The origin to remove is in the setting `allow-origin` (`forbidden`).' }
  /v1/board/codes:
    post:
      tags: [The daemon and the board]
      summary: Creates a single-use code for a page of an allowed origin, valid for five minutes.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [origin], properties: { origin: { type: string } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The code, content: { application/json: { schema: { type: object, required: [code], properties: { code: { type: string } } } } } }
        '403': { $ref: '#/components/responses/Error', description: 'The origin is not allowed (`forbidden`).' }
  /v1/status:
    get:
      tags: [The daemon and the board]
      summary: Returns the daemon's status.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The status, content: { application/json: { schema: { $ref: '#/components/schemas/Status' } } } }
  /v1/settings:
    get:
      tags: [The daemon and the board]
      summary: Returns the settings in use and the source of each.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The settings, content: { application/json: { schema: { $ref: '#/components/schemas/DaemonSettings' } } } }
  /v1/links:
    get:
      tags: [The daemon and the board]
      summary: Lists every member, including this one, with the members that it hears and the path of each.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The members, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/MemberLinks' } } } } }
  /v1/links/report:
    get:
      tags: [The daemon and the board]
      summary: Arranges the links as a table, and names their faults.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The table and the findings, content: { application/json: { schema: { $ref: '#/components/schemas/LinkReport' } } } }
  /v1/peers:
    get:
      tags: [The daemon and the board]
      summary: Lists the configured addresses of other daemons, and who answers at each.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Peers' }
    post:
      tags: [The daemon and the board]
      summary: Replaces the configured addresses until the daemon stops. It does not change the settings file. Unix socket only.
      security: []
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [peers], properties: { peers: { type: array, maxItems: 64, items: { $ref: '#/components/schemas/PeerAddress' }, description: 'All addresses; duplicates count once in the result' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Peers' }
        '400': { $ref: '#/components/responses/Error', description: 'An address has the wrong form, or there are too many (`badRequest`).' }
        '403': { $ref: '#/components/responses/Error', description: 'An address has the right form, but is not a valid name or unicast address of a machine (`forbidden`).' }
  /v1/networks:
    get:
      tags: [The daemon and the board]
      summary: Lists the networks that this machine is on or remembers, and which of them count as the office.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The networks, content: { application/json: { schema: { $ref: '#/components/schemas/NetworkList' } } } }
    post:
      tags: [The daemon and the board]
      summary: Trusts one of the listed networks as the office, or forgets it. Unix socket only.
      security: []
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [subnet, router, known], properties: { subnet: { type: string }, router: { type: string }, known: { type: boolean } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The networks, content: { application/json: { schema: { $ref: '#/components/schemas/NetworkList' } } } }
        '400': { $ref: '#/components/responses/Error', description: 'A field is missing or has the wrong type (`badRequest`).' }
        '403': { $ref: '#/components/responses/Error', description: 'The network is not in the list (`forbidden`).' }
  /v1/presence:
    get:
      tags: [Sessions and presence]
      summary: Lists all members, including this one. With `desk`, lists only the members who edit articles of that desk, and those articles.
      parameters:
        - { $ref: '#/components/parameters/desk' }
        - { name: editor, in: query, description: 'Only the members with this name, word of a name, device or key, and their linked machines', schema: { type: string, minLength: 1 } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The members, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Presence' } } } } }
  /v1/locks:
    get:
      tags: [Locks]
      summary: Lists every article that is held or has a pending claim (state `pending`).
      parameters:
        - { $ref: '#/components/parameters/desk' }
        - { name: mine, in: query, schema: { type: boolean, default: false }, description: Only this member's locks and pending claims }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The locks, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Lock' } } } } }
  /v1/locks/{article}:
    parameters: [{ $ref: '#/components/parameters/article' }]
    get:
      tags: [Locks]
      summary: Returns an article's lock or, if it has none, its first pending claim.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The lock, content: { application/json: { schema: { $ref: '#/components/schemas/Lock' } } } }
        '404': { $ref: '#/components/responses/Error', description: 'The article is free (`free`).' }
  /v1/locks/{article}/claim:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Locks]
      summary: Claims a free or orphaned article. If this member already holds it, the lock stays and is also added to the given session.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/LockRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`held`' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`pending`: the claim is waiting for acknowledgements from a majority (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: another member has a lock or a claim on the article' }
        '429': { $ref: '#/components/responses/Error', description: '`above` is too far ahead, or this machine has reached its limit of 4,096 held claims (`limit`).' }
  /v1/locks/{article}/release:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Locks]
      summary: Releases this member's lock or pending claim, and optionally records the last saved revision.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/ReleaseRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`released`' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: another member holds the article; `free`: nobody holds it' }
  /v1/locks/{article}/saved:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Saves]
      summary: Records a save without releasing the article.
      description: |
        Repeating a report has no effect. With `claim`, the save is recorded even if that claim has just
        ended, so that the next holder learns of it.

        Two editors who go on from one revision make a fork, unless the first change was reverted. A save starts
        from the `revision` of its claim or check, or else from the last known one.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/SavedRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`saved`' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`pending`: this member does not hold the article yet, and nothing is recorded (policy quorum)' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: another member holds the article (`notHeld`), or this member holds it under a later claim (`superseded`); `free`: nobody holds it' }
  /v1/locks/{article}/changes:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Saves]
      summary: Reports whether a program has unsaved changes in an article that this member holds.
      description: |
        Each session has its own state, and all requests without a session share one state. The lock is
        unsaved while any of these states is unsaved. Only a change of the combined state is sent over the
        network.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/ChangesRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`reported`' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: another member holds the article (`notHeld`), or the session does not have it open (`superseded`); `free`: nobody holds it' }
  /v1/locks/{article}/why:
    parameters: [{ $ref: '#/components/parameters/article' }]
    get:
      tags: [Locks]
      summary: Explains who holds the article and by which rule, which claims lost, and whether this machine may save.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'The explanation. A free article has one too', content: { application/json: { schema: { $ref: '#/components/schemas/Explanation' } } } }
  /v1/locks/{article}/revisions:
    parameters: [{ $ref: '#/components/parameters/article' }]
    get:
      tags: [Saves]
      summary: Returns the recorded revisions of a held or free article.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'The last save, if there is one, and the names of the recent saves and their bases, oldest first', content: { application/json: { schema: { type: object, required: [known], properties: { last: { $ref: '#/components/schemas/Revision' }, known: { type: array, items: { type: string } }, guestSave: { $ref: '#/components/schemas/GuestSave' }, saves: { type: array, description: 'The recent saves, oldest first', items: { $ref: '#/components/schemas/Revision' } } } } } } }
  /v1/folders:
    get:
      tags: [Folders]
      summary: Returns the report of this machine's folder watcher.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'The report. It lists no folders while the watcher is not running', content: { application/json: { schema: { $ref: '#/components/schemas/FolderList' } } } }
    post:
      tags: [Folders]
      summary: Replaces the folder watcher's report, and announces the folder names to colleagues. The report is removed when the session ends.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [session, folders], properties: { session: { $ref: '#/components/schemas/SessionID' }, folders: { type: array, maxItems: 16, items: { $ref: '#/components/schemas/FolderReport' } } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The new state, content: { application/json: { schema: { $ref: '#/components/schemas/FolderList' } } } }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
  /v1/folders/declined:
    post:
      tags: [Folders]
      summary: Records whether this editor has declined one of the colleagues' folders.
      description: The last 256 declined names are kept.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [name, declined], properties: { name: { type: string, minLength: 1, maxLength: 64, pattern: '^[^\x00-\x1F\x7F-\x9F]+$', description: 'At most 64 bytes' }, declined: { type: boolean } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The new state, content: { application/json: { schema: { $ref: '#/components/schemas/FolderList' } } } }
        '503': { $ref: '#/components/responses/Error', description: 'The choice cannot be written (`unavailable`).' }
  /v1/folders/alerts:
    post:
      tags: [Folders]
      summary: Shows this machine's editor a message about a file, as an event and a desktop notification.
      description: With `session`, the `fileHeld` notification has Ask and Wait buttons that act in that session. With `conflict`, a notification has a Compare button. `fileResolved` withdraws such notifications of an article.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/FileAlert' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The event, content: { application/json: { schema: { $ref: '#/components/schemas/Event' } } } }
  /v1/documents:
    get:
      tags: [Documents and this machine]
      summary: Lists the articles of all watched folders.
      description: The routes under /v1/documents and /v1/machine serve only the board's own origin and the Unix socket. The daemon runs a helper process for each request.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The articles, content: { application/json: { schema: { type: object, required: [articles, isCut], properties: { articles: { type: array, items: { type: string } }, fullNames: { type: object, additionalProperties: { type: string }, description: 'For each id that is shortened or has replaced characters, the name of the folder and the real path' }, isCut: { type: boolean, description: 'Whether a folder has 50,000 documents or more, or does not answer' } } } } } }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/documents/{article}/open:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Documents and this machine]
      summary: Opens a document in the desktop's program for it. Only a fixed list of file kinds is opened, and no script, program or launcher.
      description: The event `fileUnreported` follows if the article was free or orphaned, and no program reports the document within 15 s.
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Done' }
        '403': { $ref: '#/components/responses/Outside' }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/documents/{article}/versions:
    parameters: [{ $ref: '#/components/parameters/article' }]
    get:
      tags: [Documents and this machine]
      summary: Lists the kept versions of a document, like `byline versions --json`.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The versions, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/KeptVersion' } } } } }
        '403': { $ref: '#/components/responses/Outside' }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/documents/{article}/deletion:
    parameters: [{ $ref: '#/components/parameters/article' }]
    get:
      tags: [Documents and this machine]
      summary: Says what deleting the kept versions of a document means, for the editor to confirm. It changes nothing.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The sentences, content: { application/json: { schema: { type: object, required: [editorText], properties: { editorText: { type: string } } } } } }
        '403': { $ref: '#/components/responses/Outside' }
        '409': { $ref: '#/components/responses/Failed' }
    post:
      tags: [Documents and this machine]
      summary: Deletes the kept versions of a document, like `byline versions --delete --yes`. The document is not changed.
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Done' }
        '403': { $ref: '#/components/responses/Outside' }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/documents/{article}/diff:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Documents and this machine]
      summary: Compares a document with a kept version by word, like `byline diff --json`.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [revision], properties: { revision: { $ref: '#/components/schemas/RevisionPrefix' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The differences, content: { application/json: { schema: { type: object } } } }
        '403': { $ref: '#/components/responses/Outside' }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/documents/{article}/restore:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Documents and this machine]
      summary: Writes a kept version into a new file, like `byline restore`. The document is not changed.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [revision], properties: { revision: { $ref: '#/components/schemas/RevisionPrefix' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The new file, content: { application/json: { schema: { type: object, required: [path, revision], properties: { path: { type: string }, revision: { type: string }, private: { type: boolean, description: 'Whether only the editor can read it' } } } } } }
        '403': { $ref: '#/components/responses/Outside' }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/documents/{article}/merge:
    parameters: [{ $ref: '#/components/parameters/article' }]
    get:
      tags: [Documents and this machine]
      summary: Proposes a merge of the document with the other text of its conflict, like `byline merge --json`. It changes nothing.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The proposal, content: { application/json: { schema: { $ref: '#/components/schemas/MergeReport' } } } }
        '403': { $ref: '#/components/responses/Outside' }
        '409': { $ref: '#/components/responses/Failed' }
    post:
      tags: [Documents and this machine]
      summary: Merges the two versions, if the document still has the `revision` of the proposal.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [revision, text], properties: { revision: { $ref: '#/components/schemas/RevisionPrefix' }, text: { type: string, minLength: 1, description: 'The `text` of the proposal' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'The result; see `merged`', content: { application/json: { schema: { $ref: '#/components/schemas/MergeReport' } } } }
        '403': { $ref: '#/components/responses/Outside' }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/documents/{article}/compare:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Documents and this machine]
      summary: Opens the two versions of a conflict for comparison, like `byline compare`.
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The window is open, content: { application/json: { schema: { type: object, properties: { text: { type: string, description: 'Identifies the other text of the conflict; absent for a kept version' } } } } } }
        '403': { $ref: '#/components/responses/Outside' }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/documents/{article}/resolve:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Documents and this machine]
      summary: Marks one text of a conflict as resolved, like `byline conflicts --resolved`.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [text], properties: { text: { type: string, minLength: 1, description: 'The `text` of the proposal' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Done' }
        '403': { $ref: '#/components/responses/Outside' }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/machine/doctor:
    get:
      tags: [Documents and this machine]
      summary: Examines this machine and its network, like `byline doctor --json`.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The report, content: { application/json: { schema: { $ref: '#/components/schemas/DoctorReport' } } } }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/machine/suggestions:
    get:
      tags: [Documents and this machine]
      summary: Searches this machine for directories that may be the newsroom's folders.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The suggestions, content: { application/json: { schema: { type: object, required: [wanted, candidates, lacksExtension], properties: { wanted: { type: array, items: { type: string }, description: 'The names of the colleagues'' folders that this editor has neither added nor declined, and of the editor''s own folders that are missing' }, candidates: { type: array, description: The best one first, maxItems: 5, items: { $ref: '#/components/schemas/DirectoryReport' } }, lacksExtension: { type: boolean, description: Whether LibreOffice is installed without Byline's extension } } } } } }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/machine/browse:
    post:
      tags: [Documents and this machine]
      summary: Describes a directory, and lists the names of its subdirectories.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { path: { $ref: '#/components/schemas/Directory' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The directory, content: { application/json: { schema: { $ref: '#/components/schemas/DirectoryReport' } } } }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/machine/folders/add:
    post:
      tags: [Documents and this machine]
      summary: Adds a folder, like `byline folder add`, and starts the folder watcher. It refuses the home directory and those above it.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [path], properties: { path: { $ref: '#/components/schemas/Directory' }, name: { type: [string, 'null'] }, mode: { type: [string, 'null'], enum: [share, copy, null] }, writeIgnores: { type: [boolean, 'null'], default: false, description: Whether to add ignore rules to the sync tool's file }, replace: { type: [boolean, 'null'], default: false, description: 'Accepts the `replaces` and `leftover` of the directory''s report. Without it, such a directory is refused with status 400 and the cause `replacesFolder`' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Done' }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/machine/folders/remove:
    post:
      tags: [Documents and this machine]
      summary: Stops watching a folder, like `byline folder remove`.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [path], properties: { path: { $ref: '#/components/schemas/Directory' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Done' }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/machine/start:
    post:
      tags: [Documents and this machine]
      summary: Starts the folder watcher, if there are folders and it is not running.
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Done' }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/machine/setup:
    post:
      tags: [Documents and this machine]
      summary: Starts the server of the set-up page, and returns a single-use link to that page.
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The link, content: { application/json: { schema: { type: object, required: [url, expires], properties: { url: { type: string }, expires: { $ref: '#/components/schemas/Time' } } } } } }
        '409': { $ref: '#/components/responses/Failed' }
  /v1/machine/dismiss-move:
    post:
      tags: [Documents and this machine]
      summary: Dismisses the warnings `colleaguesMoved` and `moveAnnounced` for 90 days.
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: Dismissed, content: { application/json: { schema: { type: object } } } }
  /v1/machine/uninvited:
    post:
      tags: [Documents and this machine]
      summary: Lists the members of the former newsroom who were not in this one when this machine moved. It does so once.
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: Both lists are empty from the second request on, content: { application/json: { schema: { type: object, required: [colleagues, guests], properties: { colleagues: { type: array, items: { type: object, required: [editor, device], properties: { editor: { type: string }, device: { type: string } } } }, guests: { type: array, items: { type: string } } } } } } }
  /v1/batch/claim:
    post:
      tags: [Locks]
      summary: Claims all of the articles or none. Afterwards the claims are independent of each other.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/BatchRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/BatchAnswer', description: '`held`' }
        '202': { $ref: '#/components/responses/BatchAnswer', description: '`pending` (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/BatchAnswer', description: '`refused`, with an answer for each article that could not be claimed' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine has reached its limit of 4,096 held claims (`limit`).' }
  /v1/batch/release:
    post:
      tags: [Locks]
      summary: Releases all of the articles, or none.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/BatchReleaseRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/BatchAnswer', description: '`released`' }
        '409': { $ref: '#/components/responses/BatchAnswer', description: '`refused`, with an answer for each article that this member does not hold' }
  /v1/presence/away:
    post:
      tags: [Sessions and presence]
      summary: Sets this editor's away note, or clears it if `note` is omitted. The editor's next claim also clears it.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/AwayRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: This member, content: { application/json: { schema: { $ref: '#/components/schemas/Presence' } } } }
  /v1/locks/{article}/take:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Waiting and hand-over]
      summary: Takes an article over from its holder, who is notified.
      description: If the lock has unsaved changes, the request waits up to 5 s for the holder's programs to save. The result is in the `handover` field of the returned lock.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/TakeRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`held`' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`pending` (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`, with the reason in `refusal`. `needsConfirmation`: the holder is online and was active in the last two minutes, or may have unsaved changes; `agentMustForce`: an agent requested an article that a person holds; `cutOff`: this machine is cut off' }
  /v1/locks/{article}/wait:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Waiting and hand-over]
      summary: Claims the article if possible, and otherwise joins its queue. A member that is already in the queue keeps its place.
      description: |
        The next member in line gets the article without another request. The line is ordered by request time.
        The wait ends when the given session ends.

        With `Accept: text/event-stream` the response is a stream of LockAnswers: one immediately, and one
        after each change, until the article is held, cannot be obtained, or the time runs out. The last one
        has no `more`. The stream counts as a connection of the given session, and opens that session if
        necessary. A client that loses the stream keeps its place if it repeats the request with the same
        session within ten seconds. DELETE /v1/sessions/{session} leaves the line immediately.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/WaitRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`held`; or a stream' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`waiting`, or `pending` (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: this member already holds the article' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine has reached its limit of articles to wait for (`limit`).' }
  /v1/locks/{article}/unwait:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Waiting and hand-over]
      summary: Leaves an article's queue.
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`left`' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: this member is not in line' }
  /v1/locks/{article}/give:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Waiting and hand-over]
      summary: Hands an article over to another member. No third member can claim it in between.
      description: If the lock has unsaved changes, the request waits up to 5 s for this member's programs to save.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/GiveRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`given`; `next` is the recipient' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`pending`: this member does not hold the article yet (policy quorum)' }
        '400': { $ref: '#/components/responses/Error', description: 'The name matches several members (`badRequest`).' }
        '404': { $ref: '#/components/responses/Error', description: 'There is no such member (`noEditor`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: another member holds the article, or the recipient is not online; `free`: nobody holds it' }
  /v1/locks/{article}/ask:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Waiting and hand-over]
      summary: Asks the holder for the article, and joins its queue.
      description: |
        The holder receives an `asked` event. This member receives the reply as an `answered` or `given`
        event. If the holder has been inactive both since the request and for the last two minutes, the
        article is handed over when the time runs out. Otherwise the holder keeps it (`busy`). A `check`
        request counts as activity.

        An unanswered request expires 15 seconds after its deadline, even across restarts and sleep. This
        member then receives `answered` with the answer `expired`. After the answer `later`, it stays in line
        until an hour after the promised time.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/AskRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`asked`; or `pending`: this member''s own claim is waiting for acknowledgements (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`free`: nobody holds the article; `refused`: this member holds it, or the holder cannot be asked' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine has reached its limit of articles to wait for (`limit`).' }
  /v1/locks/{article}/answer:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Waiting and hand-over]
      summary: Answers a colleague's request for an article that this member holds.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/AnswerRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/LockAnswer', description: '`answered`; `given` when the answer was `give`' }
        '400': { $ref: '#/components/responses/Error', description: '`answer` is not one of the three values, or `seconds` is invalid (`badRequest`).' }
        '404': { $ref: '#/components/responses/Error', description: 'There is no such member (`noEditor`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: there is no request, there are several and `to` is missing, or another member holds the article; `free`: nobody holds it' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine has reached its limit of stored answers (`limit`).' }
  /v1/locks/{article}/check:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      tags: [Saves]
      summary: Checks whether the article may be saved under a token or a claim. Only 200 permits the save; see integrator/Fencing.md.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/CheckRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/CheckAnswer', description: '`current`' }
        '400': { $ref: '#/components/responses/Error', description: 'The request has a query or an unknown field, the token does not belong to `claim`, or it was sent alone and the daemon knows two claims with that token (`badRequest`).' }
        '409': { $ref: '#/components/responses/CheckAnswer', description: '`stale`, `staleCopy`, `orphaned`, `free` or `pending`' }
        '503': { $ref: '#/components/responses/CheckAnswer', description: '`unverified`: this machine cannot verify the lock at the moment' }
  /v1/history:
    get:
      tags: [Locks]
      summary: Lists who held which article, when, and how each lock ended, according to this daemon's journal. The newest entry is last.
      parameters:
        - { name: article, in: query, schema: { $ref: '#/components/schemas/ArticleID' }, description: Only this article }
        - { name: editor, in: query, schema: { type: string, minLength: 1 }, description: 'Only this editor: a name, a member key, or at least the first 8 digits of a key' }
        - { name: desk, in: query, schema: { type: string, minLength: 1 }, description: Only this desk }
        - { name: at, in: query, schema: { $ref: '#/components/schemas/Time' }, description: Only tenures that were in progress at this time }
        - { name: since, in: query, schema: { $ref: '#/components/schemas/Time' }, description: Only tenures that were in progress at this time or later }
        - { name: until, in: query, schema: { $ref: '#/components/schemas/Time' }, description: Only tenures that began before this time }
        - { name: limit, in: query, schema: { type: integer, format: int64, minimum: 1, default: 1000 }, description: 'Without `page`: how many of the newest tenures to return; more than 1,000 count as 1,000' }
        - { name: evidence, in: query, schema: { type: boolean, default: false }, description: Whether to include the signed changes of each tenure }
        - { name: page, in: query, schema: { type: string, pattern: '^(first|after-([0-9a-f]{2})*)$' }, description: 'Asks for all tenures, in pages of whole articles: `first`, and then each response''s `next`' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The tenures, content: { application/json: { schema: { $ref: '#/components/schemas/History' } } } }
        '404': { $ref: '#/components/responses/Error', description: 'There is no such editor (`noEditor`) or desk (`noDesk`).' }
        '503': { $ref: '#/components/responses/Error', description: 'The journal could not be opened (`unavailable`).' }
  /v1/members:
    get:
      tags: [Members and invites]
      summary: Lists the members of the newsroom.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The members, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Member' } } } } }
  /v1/members/former:
    get:
      tags: [Members and invites]
      summary: Lists the members that were removed or have left, the latest last.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The former members, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/FormerMember' } } } } }
  /v1/members/promote:
    post:
      tags: [Members and invites]
      summary: Makes a member an admin. Admins only.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [member], properties: { member: { type: string, minLength: 1 }, confirmed: { $ref: '#/components/schemas/MemberRequest/properties/confirmed' } } } } } }
      responses: &memberResponses
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/MemberAnswer', description: The change was made }
        '400': { $ref: '#/components/responses/Error', description: 'The name matches several members; the message lists an identifier for each (`badRequest`).' }
        '403': { $ref: '#/components/responses/Error', description: 'This member lacks permission, or the change is not possible (`forbidden`).' }
        '404': { $ref: '#/components/responses/Error', description: 'No member has that name, or the member has been removed (`noEditor`).' }
        '409': { $ref: '#/components/responses/MemberAnswer', description: 'Confirmation is required: `text` describes the consequences. Repeat the request with `confirmed`' }
  /v1/members/remove:
    post:
      tags: [Members and invites]
      summary: Removes a member permanently. Admins only. Its locks are released, its connections are closed, and the newsroom's key is changed.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [member], properties: { member: { type: string, minLength: 1 }, reason: { $ref: '#/components/schemas/MemberRequest/properties/reason' }, confirmed: { $ref: '#/components/schemas/MemberRequest/properties/confirmed' } } } } } }
      responses: *memberResponses
  /v1/members/rekey:
    post:
      tags: [Members and invites]
      summary: Revokes a member's key permanently, and returns a code with which its editor rejoins under a new key. Admins only.
      description: |
        Use this when a machine was stolen or its home was copied. The machine that joins with the code gets
        the articles that the old key held, unless they have been claimed since, and becomes one of the
        editor's devices.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [member], properties: { member: { type: string, minLength: 1 }, reason: { $ref: '#/components/schemas/MemberRequest/properties/reason' }, confirmed: { $ref: '#/components/schemas/MemberRequest/properties/confirmed' } } } } } }
      responses: *memberResponses
  /v1/members/recover:
    post:
      tags: [Members and invites]
      summary: Uses the newsroom's recovery code to make a member an admin who is senior to all other admins.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [code], properties: { member: { $ref: '#/components/schemas/MemberRequest/properties/member' }, code: { type: string, minLength: 1 }, confirmed: { $ref: '#/components/schemas/MemberRequest/properties/confirmed' } } } } } }
      responses: *memberResponses
  /v1/members/leave:
    post:
      tags: [Members and invites]
      summary: Removes this daemon's member from the newsroom permanently. An admin who has colleagues must be removed instead.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { confirmed: { $ref: '#/components/schemas/MemberRequest/properties/confirmed' } } } } } }
      responses: *memberResponses
  /v1/members/rename:
    post:
      tags: [Members and invites]
      summary: Renames this daemon's member immediately.
      requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { editor: { $ref: '#/components/schemas/MemberRequest/properties/editor' }, device: { $ref: '#/components/schemas/MemberRequest/properties/device' } }, anyOf: [{ required: [editor], properties: { editor: { type: string, minLength: 1 } } }, { required: [device], properties: { device: { type: string, minLength: 1 } } }] } } } }
      responses: *memberResponses
  /v1/sessions:
    post:
      tags: [Sessions and presence]
      summary: Opens a session, or adds a connection to the given session. The connection lasts until the client closes the response.
      description: |
        Claims may name the session. They are released ten seconds after its last connection closes, unless
        another session also has the article open or it was claimed without a session. The same grace period
        applies after a daemon restart. The first event is `session`. It is followed by `lost`, `moved` and
        `yield` for this session's articles, and by `unverified` and `verified` for all of this member's
        locks.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/SessionRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Events', description: An endless stream }
        '429': { $ref: '#/components/responses/Error', description: 'Too many streams or sessions (`limit`).' }
  /v1/sessions/{session}:
    parameters:
      - { name: session, in: path, required: true, schema: { $ref: '#/components/schemas/SessionID' } }
    delete:
      tags: [Sessions and presence]
      summary: Ends a session, closes its connections, and releases the articles that no other session of this member has open.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The released articles, content: { application/json: { schema: { type: object, required: [released], properties: { released: { type: array, items: { type: string } } } } } } }
        '404': { $ref: '#/components/responses/Error', description: 'The session is neither open nor within its ten-second grace period (`noSession`).' }
  /v1/sessions/{session}/activity:
    parameters:
      - { name: session, in: path, required: true, schema: { $ref: '#/components/schemas/SessionID' } }
    post:
      tags: [Sessions and presence]
      summary: Reports the activity of the session's user. Send it after each change, and at least once a minute while the user is active.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Activity' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The recorded activity, content: { application/json: { schema: { $ref: '#/components/schemas/Activity' } } } }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
  /v1/devices:
    get:
      tags: [Members and invites]
      summary: Lists this editor's other machines, as declared by this machine, by the other machine, or by both.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The machines, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Device' } } } } }
    post:
      tags: [Members and invites]
      summary: Declares that another machine belongs to the same editor. Once both machines have declared it, a claim made on one can be continued on the other.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [member], properties: { member: { type: string, minLength: 1, description: 'The other machine: its name, its editor''s name, its member key, or at least the first 8 digits of the key' }, own: { type: [boolean, 'null'], default: true, description: False withdraws the declaration } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: All of this editor's other machines, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Device' } } } } }
        '403': { $ref: '#/components/responses/Error', description: 'The machine is not another member (`forbidden`).' }
        '429': { $ref: '#/components/responses/Error', description: 'The limit of eight devices has been reached (`limit`).' }
  /v1/notices:
    get:
      tags: [Events and actions]
      summary: Lists the notices that this editor has not seen, oldest first.
      description: |
        They report lost locks (`lost`), answers (`answered`), two saves from one revision (`revisionForked`), a colleague's work on an article that this editor keeps (`overlapped`), changes to this member's role or membership (`promoted`, `removed`, `rekeyed`) and, for admins, keys that two machines use (`cloned`) and uses of the recovery code. Those notices survive restarts.

        Two more kinds end with their lock, or at a restart. `given` reports an article that has come to this editor without a note, while no session was waiting for it. It also ends when a program opens or saves the article. `missed` reports a person's request that this daemon answered with `busy`, and also ends when that person asks again.

        For a fork, each of its two editors gets one `revisionForked`, and a machine keeps up to 1,024 of them. A claim carries only its last save, so the notice may be missed if a third editor continued one of the texts before the machines met, if one editor's save replaced the other's and was then continued, or if over 30 saves followed. It may be false after an undo that this machine never learned of. For a folder's file, only two saves with the same base are reported.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'Events of the types `removed`, `rekeyed`, `promoted`, `lost`, `answered`, `given`, `missed`, `cloned`, `overlapped` and `revisionForked`', content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Event' } } } } }
  /v1/notices/seen:
    post:
      tags: [Events and actions]
      summary: Marks notices as seen, so that they are not shown again. Send it only for notices that the editor has actually seen.
      description: |
        Until then, new streams repeat them. An allowed origin may not send this, so that it cannot hide a loss
        from the editor. Its page remembers the `notice` ids that it has shown, and the editor dismisses them on the board.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [notices], properties: { notices: { type: array, items: { type: string, pattern: '^[0-9]{1,16}-[0-9a-f]{64}$' } }, alertsThrough: { type: [integer, 'null'], format: int64, description: 'Also marks the alerts about files as seen, up to this `lastAlert` of `GET /v1/folders`' }, alerts: { type: [array, 'null'], items: { type: integer, format: int64 }, description: 'Also marks the alerts with these `alert` numbers as seen, and no others' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The notices that had not been marked as seen before, content: { application/json: { schema: { type: object, required: [seen], properties: { seen: { type: array, items: { type: string } } } } } } }
        '400': { $ref: '#/components/responses/Error', description: 'A notice id is invalid (`badRequest`).' }
  /v1/invites:
    get:
      tags: [Members and invites]
      summary: Lists the invites that are still valid, in order of expiry. Their codes are not shown again.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The valid invites, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/OpenInvite' } } } } }
    post:
      tags: [Members and invites]
      summary: Creates an invite code with which others can join. Admins only.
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
        '403': { $ref: '#/components/responses/Error', description: 'This member is not an admin (`forbidden`).' }
  /v1/invites/withdraw:
    post:
      tags: [Members and invites]
      summary: Withdraws an invite, so that nobody else can join with it. Admins only. Members who have already joined stay.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [invite], properties: { invite: { type: string, pattern: '^[0-9a-fA-F]{1,64}$', description: 'The invite''s id, or a prefix of it' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The remaining invites, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/OpenInvite' } } } } }
        '403': { $ref: '#/components/responses/Error', description: 'This member is not an admin (`forbidden`).' }
        '404': { $ref: '#/components/responses/Error', description: 'The prefix matches no valid invite, or several (`noInvite`).' }
  /v1/door:
    post:
      tags: [Members and invites]
      summary: Lets one editor on this network join by six digits, for five minutes or until the caller disconnects. It ends any earlier pairing. Admins only.
      requestBody: { required: true, content: { application/json: { schema: { type: object } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'Events of the type `door`, at each change and twice a second. The stream ends with the door.', content: { text/event-stream: { schema: { $ref: '#/components/schemas/DoorStatus' } } } }
        '403': { $ref: '#/components/responses/Error', description: 'This member is not an admin (`forbidden`).' }
        '409': { $ref: '#/components/responses/Error', description: 'Discovery is off (`failed`).' }
  /v1/door/digits:
    post:
      tags: [Members and invites]
      summary: Compares the six digits on the newcomer's screen. Wrong digits end that attempt to join.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [digits], properties: { digits: { type: string, pattern: '^[0-9]{3} ?[0-9]{3}$' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'The stage is `accepted` if they match', content: { application/json: { schema: { $ref: '#/components/schemas/DoorStatus' } } } }
        '400': { $ref: '#/components/responses/Error', description: 'That is not six digits, and does not count as a try (`badRequest`).' }
        '409': { $ref: '#/components/responses/Error', description: 'Nobody is asking (`failed`).' }
  /v1/seats:
    get:
      tags: [Seats]
      summary: Returns the state of the gateway for guests, and the guest accounts that this machine hosts.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/SeatList' }
        '409': { $ref: '#/components/responses/Error', description: 'The list of seats cannot be read (`failed`).' }
  /v1/seats/add:
    post:
      tags: [Seats]
      summary: Creates a guest account on this machine, and returns its sign-in link.
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [name], properties: { name: { type: string, description: 'The guest''s name: 1 to 128 bytes of UTF-8, without control characters' }, code: { type: [string, 'null'], description: 'An invite code. An admin needs none' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/SeatLink' }
        '400': { $ref: '#/components/responses/Error', description: 'The name is empty (`badRequest`).' }
        '403': { $ref: '#/components/responses/Error', description: 'This member is not an admin, and there is no `code` (`forbidden`).' }
        '409': { $ref: '#/components/responses/Error', description: 'Seats are disabled, the gateway does not run, the name is invalid or has a seat already, or the join has failed (`failed`).' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine has the maximum number of seats (`limit`).' }
        '503': { $ref: '#/components/responses/Error', description: 'The list of seats cannot be written, or the host''s daemon does not answer the gateway (`unavailable`).' }
  /v1/seats/link:
    post:
      tags: [Seats]
      summary: Ends a guest's links, tokens and streams, and returns a new sign-in link.
      requestBody: { $ref: '#/components/requestBodies/SeatName' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/SeatLink' }
        '404': { $ref: '#/components/responses/Error', description: 'This machine has no seat of that name (`noEditor`).' }
        '409': { $ref: '#/components/responses/Error', description: 'Seats are disabled, the gateway does not run, or the seat is no longer a member (`failed`).' }
        '503': { $ref: '#/components/responses/Error', description: 'The list of seats cannot be written, or the host''s daemon does not answer the gateway (`unavailable`).' }
  /v1/seats/remove:
    post:
      tags: [Seats]
      summary: Removes a guest account from the newsroom, and deletes its data directory. It needs no confirmation.
      requestBody: { $ref: '#/components/requestBodies/SeatName' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/SeatList', description: The remaining seats }
        '404': { $ref: '#/components/responses/Error', description: 'This machine has no seat of that name (`noEditor`).' }
        '409': { $ref: '#/components/responses/Error', description: 'Seats are disabled, the gateway does not run, or the seat is signed out but still a member (`failed`).' }
        '503': { $ref: '#/components/responses/Error', description: 'The list of seats cannot be written, or the host''s daemon does not answer the gateway (`unavailable`).' }
  /v1/seats/alerts:
    post:
      tags: [Seats]
      summary: Gives a guest a message about a file, which is kept until the guest has seen it. Unix socket only.
      description: It replaces an earlier alert with the same text. A guest has at most 50.
      security: []
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [member, alert], properties: { member: { type: string, description: The id of the seat }, alert: { $ref: '#/components/schemas/FileAlert' } } } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Done' }
        '503': { $ref: '#/components/responses/Error', description: 'The gateway does not run, or cannot store the alert (`unavailable`).' }
  /v1/seats/enable:
    post:
      tags: [Seats]
      summary: Starts the gateway, now and whenever the daemon starts. Unix socket only.
      description: The fields replace all earlier ones. While seats are enabled, an empty object keeps them.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                listen: { type: [string, 'null'], description: 'ADDRESS:PORT. The default is 0.0.0.0:7958, or 127.0.0.1:7958 with `plainHTTP`' }
                url: { type: [string, 'null'], description: 'The https origin in the guests'' links. The default has the certificate''s host name, or else this machine''s address. A wildcard certificate needs it' }
                certificate: { type: [string, 'null'], description: 'The absolute path of a PEM certificate chain. Without it, the gateway makes its own certificate' }
                key: { type: [string, 'null'], description: 'The absolute path of that certificate''s PEM key' }
                plainHTTP: { type: [boolean, 'null'], description: 'Whether to listen on loopback without TLS, behind a reverse proxy at `url`' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/SeatList' }
        '400': { $ref: '#/components/responses/Error', description: '`listen` is invalid, `url` is missing or not https, or the fields contradict each other (`badRequest`).' }
        '403': { $ref: '#/components/responses/Error', description: 'The newsroom''s policy is quorum (`forbidden`).' }
        '409': { $ref: '#/components/responses/Error', description: '`url` is not an origin, or the gateway does not start with these fields; the earlier ones stay (`failed`).' }
        '503': { $ref: '#/components/responses/Error', description: 'Another request is enabling or disabling seats (`unavailable`).' }
  /v1/seats/disable:
    post:
      tags: [Seats]
      summary: Stops the gateway. The guest accounts and their tokens stay. Unix socket only.
      security: []
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/SeatList' }
        '409': { $ref: '#/components/responses/Error', description: 'The list of seats cannot be read (`failed`).' }
        '503': { $ref: '#/components/responses/Error', description: 'Another request is enabling or disabling seats (`unavailable`).' }
  /v1/events:
    get:
      tags: [Events and actions]
      summary: Streams a `snapshot`, unseen notices, requests that await this editor's answer (`asked`), `caughtUp`, and then live events.
      description: |
        During the first seconds after the daemon starts, `caughtUp` is delayed, and the events before it may
        lack other members and their locks.

        A message with an `id` and no data ends the initial part. Every later event has an id. A client that
        sends its last id in `after` or `Last-Event-ID` receives each event since then exactly once, and no
        snapshot. The daemon keeps at least the last 256 events, but none across a restart. If it cannot
        resume, it sends a new `snapshot` with `gap: true`. That snapshot repeats earlier actions. An action
        is new if its `meta.byline.stamp` is above the highest stamp that the client has received from its
        author.

        After every 15 s without events, the daemon sends a keep-alive comment. With `Accept:
        text/event-stream; heartbeat=1`, it sends the comment `heartbeat=1` first and then every second.
      parameters:
        - { $ref: '#/components/parameters/desk' }
        - { name: article, in: query, schema: { $ref: '#/components/schemas/ArticleID' }, description: 'Only this article. As with `desk`, events about losses, requests and members are not filtered' }
        - { $ref: '#/components/parameters/type' }
        - { name: after, in: query, schema: { type: string }, description: The id of the last event received }
        - { name: sessions, in: query, schema: { type: string }, description: 'Comma-separated sessions that the stream keeps open. It counts as a connection of each, and opens those that do not exist. This lets the tabs of a browser share one stream' }
        - { name: Last-Event-ID, in: header, schema: { type: string }, description: 'The same as `after`, as sent by a browser''s EventSource' }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { $ref: '#/components/responses/Events', description: An endless stream }
        '429': { $ref: '#/components/responses/Error', description: 'Too many streams (`limit`).' }
  /v1/devtools:
    get:
      tags: [The daemon and the board]
      summary: Returns the last 50 events and the API's state after each, with at most 500 locks, in the import format of Redux DevTools.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'The lifted state of Redux DevTools', content: { application/json: { schema: { type: object, required: [actionsById, computedStates, stagedActionIds, skippedActionIds, nextActionId, currentStateIndex] } } } }
  /metrics:
    get:
      tags: [The daemon and the board]
      summary: Returns the daemon's metrics in the Prometheus text format. On loopback it needs a token.
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The metrics, content: { text/plain: { schema: { type: string } } } }
  /v1/actions:
    get:
      tags: [Events and actions]
      summary: Lists the emitted actions that are still in their members' windows, ordered by stamp.
      description: |
        A window contains a member's last 1,000 actions of the last 24 hours, up to 1 MiB. If all windows together exceed 16 MiB, only the newest actions are returned.

        Byline's folder watchers emit actions too. `byline-folder/ancestry` says which texts of a conflict are the sender's, and which saves led to them. `byline-folder/resolved` ends a text of a conflict, and is repeated for 30 days. `byline-folder/changed` reports an overwrite on the sender's machine, so that the holder is warned before a sync tool delivers the file. Its payload has:

        - `article`: the article's id.
        - `kind`: `written`, `renamed` or `deleted`.
        - `revision`: the new text's revision, which is the first 16 hexadecimal digits of the file's SHA-256.
        - `bytes`: the new text's size, where the file cannot be read.
        - `to`: the new id, after a rename.
        - `byEditor`: true if the sender knows that its editor made the change. The holder is then told that editor's name, and otherwise only the machine's.
        - `base`: the revision that the new text was made from, if that is known.
        - `replaced`: after a save from a stale window, the revision that it has overwritten.

        `byline-folder/replaced` says that the sender's editor has saved a free article over a colleague's text, without its changes. A watcher that had kept that text as its editor's save warns that editor, once. It is repeated for 30 days. Its payload has:

        - `article`: the article's id.
        - `revision`: the replaced text's revision.
        - `at`: when the sender noticed the save.
      parameters: [{ $ref: '#/components/parameters/type' }]
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: The actions, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/EmittedAction' } } } } }
    post:
      tags: [Events and actions]
      summary: Broadcasts an action to every member's applications, including this member's. Each action is delivered once, and each author's actions arrive in order.
      description: |
        An action can have at most 16 KiB of JSON, nested at most 32 levels deep. If another daemon breaks that
        rule, the action arrives without its content, as a lock does without an invalid `context`. Numbers and
        the order of keys stay as they were written.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/ActionRequest' } } } }
      responses:
        default: { $ref: '#/components/responses/Error' }
        '200': { description: 'The action is stored on this machine''s disk, and will reach every member', content: { application/json: { schema: { type: object, required: [id], properties: { id: { type: string, description: 'As in `meta.byline.id`' } } } } } }
        '400': { $ref: '#/components/responses/Error', description: 'The type is missing or begins with `byline/`, or the action is nested more than 32 levels deep (`badRequest`).' }
        '403': { $ref: '#/components/responses/Error', description: 'This machine is not a member, or is a clone of one (`forbidden`).' }
        '413': { $ref: '#/components/responses/Error', description: 'The action exceeds 16 KiB of JSON (`tooLarge`).' }
components:
  pathItems:
    SeatName:
      summary: /v1/seat/name, at a gateway
      post:
        summary: Returns the guest whom a link would sign in, without using the link up.
        security: []
        requestBody: { required: true, content: { application/json: { schema: { type: object, required: [code], properties: { code: { type: string } } } } } }
        responses:
          '200': { description: The guest's name, content: { application/json: { schema: { type: object, required: [name], properties: { name: { type: string } } } } } }
          '401': { $ref: '#/components/responses/Error', description: 'The link was used, or has expired (`unauthorized`).' }
          '429': { $ref: '#/components/responses/Error', description: 'This address has sent too many wrong codes (`limit`).' }
    SeatSignOut:
      summary: /v1/seat/sign-out, at a gateway
      post:
        summary: Ends the request's token and those of the CMS pages that it has signed in, and closes the guest's streams. Its other tokens stay valid.
        security: [{ token: [] }]
        requestBody: { $ref: '#/components/requestBodies/Nothing' }
        responses:
          '200': { $ref: '#/components/responses/Done' }
    SeatAlertSeen:
      summary: /v1/seat/alerts/seen, at a gateway
      post:
        summary: Removes the guest's alerts about an article from `openAlerts`.
        security: [{ token: [] }]
        requestBody: { required: true, content: { application/json: { schema: { type: object, required: [article], properties: { article: { type: string } } } } } }
        responses:
          '200': { $ref: '#/components/responses/Done' }
    SeatLinks:
      summary: /v1/seat/links, at a gateway
      post:
        summary: Returns a further sign-in link to the guest's own account.
        security: [{ token: [] }]
        requestBody: { required: true, content: { application/json: { schema: { type: object, properties: { origin: { type: [string, 'null'], description: The origin of the CMS that will get the link } } } } } }
        responses:
          '200': { $ref: '#/components/responses/SeatLink' }
          '403': { $ref: '#/components/responses/Error', description: 'The host does not allow that origin (`forbidden`).' }
  securitySchemes:
    token: { type: http, scheme: bearer, description: Required on loopback; see POST /v1/board/token }
  parameters:
    desk: { name: desk, in: query, description: 'Only this desk; percent-encoded. In every filter, a bare + matches both a blank and a plus.', schema: { type: string, minLength: 1 } }
    type: { name: type, in: query, description: 'Only actions whose type has this prefix. The newsroom''s own events count as `byline/`', schema: { type: string, minLength: 1 } }
    article: { name: article, in: path, required: true, description: 'Percent-encoded, 1 to 256 bytes when decoded', schema: { $ref: '#/components/schemas/ArticleID' } }
  requestBodies:
    Nothing: { required: true, content: { application/json: { schema: { type: object } } } }
    SeatName: { required: true, content: { application/json: { schema: { type: object, required: [name], properties: { name: { type: string, description: 'The guest''s name, in any letter case' } } } } } }
  responses:
    MemberAnswer: { description: The result of the request, content: { application/json: { schema: { $ref: '#/components/schemas/MemberAnswer' } } } }
    LockAnswer: { description: The result of the request, content: { application/json: { schema: { $ref: '#/components/schemas/LockAnswer' } } } }
    BatchAnswer: { description: The result for all articles, content: { application/json: { schema: { $ref: '#/components/schemas/BatchAnswer' } } } }
    Peers: { description: The configured addresses, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/ConfiguredPeer' } } } } }
    CheckAnswer: { description: The result of the check, content: { application/json: { schema: { $ref: '#/components/schemas/CheckAnswer' } } } }
    SeatList: { description: The gateway and the seats, content: { application/json: { schema: { $ref: '#/components/schemas/SeatList' } } } }
    SeatLink: { description: The link, content: { application/json: { schema: { $ref: '#/components/schemas/SeatLink' } } } }
    Done: { description: The work is done, content: { application/json: { schema: { type: object } } } }
    Outside: { $ref: '#/components/responses/Error', description: 'The article is not a document in a watched folder, or not of a kind that may be opened (`forbidden`).' }
    Failed: { $ref: '#/components/responses/Error', description: 'The command could not do its work; `detail` has the reason (`failed`).' }
    Events:
      description: Server-Sent Events; `event` and `data.event` have the same value
      content: { text/event-stream: { schema: { $ref: '#/components/schemas/Event' } } }
    Error: { description: The error and how to resolve it, content: { application/problem+json: { schema: { $ref: '#/components/schemas/Error' } } } }
  schemas:
    Time: { type: string, format: date-time, description: 'RFC 3339, for display. Responses use UTC with milliseconds; a query may use any offset and precision' }
    SessionID: { type: string, pattern: '^[0-9a-f]{32}$' }
    ArticleID: { type: string, minLength: 1, maxLength: 256, pattern: '^(?!\.{1,2}$)[^\x00-\x20\x7F-\x9F]([^\x00-\x1F\x7F-\x9F]*[^\x00-\x20\x7F-\x9F])?$', description: 'At most 256 bytes of UTF-8, without invisible characters or outer white space, and not `.` or `..`. Ids are compared in normal form C as of Unicode 15, so compose newer combining characters yourself' }
    Text: { type: [string, 'null'], pattern: '^[^\x00-\x1F\x7F-\x9F]*$', description: 'Text without control characters. Limits count bytes of UTF-8, and a character takes up to four' }
    Name: { type: [string, 'null'], minLength: 1 }
    ClaimID: { type: [string, 'null'], pattern: '^[0-9]{1,16}-[0-9a-f]{64}$' }
    OptionalSessionID: { type: [string, 'null'], pattern: '^[0-9a-f]{32}$' }
    AgentName: { $ref: '#/components/schemas/Text', maxLength: 64, description: 'The name of the agent that makes the request, at most 64 bytes; defaults to the session''s agent. An agent never shares or ends the lock of the user on its machine: such a request is refused with `exclusive`' }
    TokenFloor: { type: [integer, 'null'], minimum: 0, maximum: 9007199254740991, description: 'A token that the claim must exceed, because the CMS has seen it; at most 2^24 above the daemon''s Lamport clock, which it advances by at most 2^24 a minute' }
    ClaimContext: { description: 'Any JSON of at most 1,024 bytes and 60 levels, which every member sees in the lock' }
    ResumedClaim: { $ref: '#/components/schemas/ClaimID', description: 'The session''s earlier claim; refused with `superseded` if anyone, this member included, has begun another tenure since' }
    Lease: { type: [integer, 'null'], minimum: 1, maximum: 3600, description: 'In a session: the seconds after which the claim ends; until then it lasts even if the session has no connection. The session''s next claim replaces the lease, and a restart of the daemon removes it' }
    ReportSequence: { type: [integer, 'null'], minimum: 0, maximum: 18446744073709551615, description: 'A number that increases with each report of a session; a state, or a revision that is already recorded, is ignored if its number is lower' }
    CannotSave: { type: [boolean, 'null'], default: false, description: 'Tells the daemon after a `yield` not to wait for this program to save' }
    Activity:
      type: object
      required: [state]
      properties:
        state: { type: string, enum: [active, idle], description: 'active: the user has just done something; idle: the user is away' }
        viewing: { type: [array, 'null'], maxItems: 8, items: { $ref: '#/components/schemas/ArticleID' }, description: 'The articles on the screen, held or not' }
    AllowedOrigins:
      type: array
      items:
        type: object
        required: [origin, fixed]
        properties:
          origin: { type: string }
          fixed: { type: boolean, description: 'Whether it comes from the setting `allow-origin`, so that a request cannot remove it' }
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
              origin: { type: string, description: '`command line`, an environment variable, the file with its line, or `default`. For `peer`, it ends with `, changed while running` if the addresses in use differ from that source' }
        file: { type: string, description: 'The path of the settings file, which may not exist' }
        changed: { type: array, items: { type: string }, description: 'The settings that a restart would change, because the file was edited or POST /v1/peers replaced the addresses' }
        problem: { type: string, description: 'The error in the file that would keep the daemon from starting again' }
    PeerAddress:
      type: string
      description: 'HOST, HOST:PORT, IPV6, [IPV6] or [IPV6]:PORT. The default port is 7947. A link-local IPv6 address ends with %INTERFACE. An address that GET /v1/peers lists is always accepted'
      pattern: '^(([A-Za-z0-9_.-]{1,253}|\[[0-9A-Fa-f:.]{2,45}(%[A-Za-z0-9_.-]{1,15})?\])(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?|[0-9A-Fa-f]{0,4}:[0-9A-Fa-f]{0,4}:[0-9A-Fa-f:.]{0,39}(%[A-Za-z0-9_.-]{1,15})?)$'
    ConfiguredPeer:
      type: object
      required: [address, state]
      properties:
        address: { type: string, description: 'HOST:PORT or [IPV6]:PORT' }
        state: { type: string, examples: [connected, connecting, unreachable, own], description: 'connecting: the first attempt has not ended; unreachable: no member answers, and the daemon keeps trying; own: the address leads to this daemon' }
        holder: { $ref: '#/components/schemas/Holder', description: The member that was last reached at the address }
    NetworkList:
      type: object
      required: [networks, used]
      properties:
        used: { type: boolean, description: 'False if known networks have no effect: under the policy quorum, or with the setting alone = false' }
        colleagueNearby: { type: boolean, description: 'Whether a colleague is heard on this machine''s LAN. The user''s own machines do not count' }
        networks:
          type: array
          description: The current networks first
          items:
            type: object
            required: [subnet, router, known, current]
            properties:
              subnet: { type: string, examples: [10.0.0.0/24] }
              router: { type: string, description: The link-layer address of the default gateway }
              known: { type: boolean, description: 'Whether it counts as the office, where an editor who hears nobody may save' }
              current: { type: boolean, description: Whether this machine is on it now }
              remainingSeconds: { type: integer, description: 'The time of connection to colleagues there after which it becomes known. Absent if it is known' }
    MemberLinks:
      type: object
      required: [holder, state, addresses, cloned, unsynced]
      properties:
        holder: { $ref: '#/components/schemas/Holder' }
        state: { type: string, examples: [here, quiet, gone], description: 'A member that hears nobody stays gone, although its multicast may arrive' }
        version: { type: string, description: 'The version of the member''s daemon, if it is known' }
        addresses: { type: array, items: { type: string }, description: 'Where the member was last reached or heard, as HOST:PORT, most recent first. Empty for this member' }
        clockLead: { type: integer, description: 'How many milliseconds the member''s clock is ahead of this machine''s, if it is known' }
        cloned: { type: boolean, description: 'Whether two machines use the member''s key' }
        unsynced: { type: boolean, description: 'Whether this daemon hears the member, but has been unable to sync with it for a while' }
        hears: { type: array, items: { $ref: '#/components/schemas/MemberPath' }, description: 'How the member hears each other member. Absent if the member is not heard, does not report it, or is a colleague in a newsroom of more than 64 members' }
    LinkReport:
      type: object
      required: [rows, findings]
      properties:
        rows:
          type: array
          description: This member first, and absent ones last
          items:
            type: object
            required: [holder, name, paths]
            properties:
              holder: { $ref: '#/components/schemas/Holder' }
              name: { type: string, description: The shortest name that is unique }
              missing: { type: string, description: Why it is unknown whom the member hears }
              paths:
                type: array
                description: How the member hears that of each row; empty with `missing`
                items:
                  type: object
                  required: [kind, loss]
                  properties:
                    kind: { type: string, examples: [itself, multicast, lossy, link, relay, unheard, gone, unknown] }
                    loss: { type: integer, description: The percentage of lost multicast }
        findings:
          type: array
          items:
            type: object
            required: [text, fault]
            properties:
              text: { type: string }
              fault: { type: boolean, description: False for a remark or the next step }
              editorText: { $ref: '#/components/schemas/EditorText' }
    DaemonWarning:
      type: object
      required: [code, text]
      properties:
        code: { type: string, description: '`outdatedMember`: a member''s daemon shares no locks with this one. `unsupportedMember`: a present member runs a release that is no longer supported; both have the same claims, so protection is not affected', examples: [outdatedMember, unsupportedMember, cutOff, unknownNetwork, colleaguesMoved, moveAnnounced, folderUnnamed, votersLost, notVoter, excluded, pendingClaim, deviceOffered, adminsMissing, equivocation, copiedKey, clockSkew, logicalClock, inviteOverused, removalLapsed, withdrawalLapsed, overQuota, syncStalled, cannotSync, diskFailing, historyFailing, historyUnavailable, interfacesUnused, interfaceMissing, unusualPort, undiscoverable, diskStalled, boardUnavailable, metricsUnavailable, gatewayUnavailable, hookProblem, watcherStopped, folderProblem] }
        text: { type: string, description: The problem and its remedy; the wording may change }
        member: { type: string, description: The id of the member that it is about }
        hosts: { type: array, items: { type: string }, description: 'copiedKey: the hosts that are known to use the key, besides this one' }
        cause: { type: string, description: 'cutOff, unknownNetwork: the cause alone' }
        editorText: { $ref: '#/components/schemas/EditorText' }
    Protection:
      description: Whether colleagues will know if this editor opens an article now
      type: object
      required: [state, text, editorText]
      properties:
        state: { type: string, examples: [protected, checking, unprotected], description: 'checking: the daemon is still looking for colleagues' }
        code: { type: string, examples: [folderUnavailable, folderProblem, folderMissing], description: 'unprotected: the most serious reason, which may also be the code of a DaemonWarning. folderUnavailable: a folder was moved or unmounted, or has lost its `.byline`; folderProblem: not all of it is protected; folderMissing: colleagues use a folder that this editor has neither added nor declined' }
        folder: { type: string, description: The name of the folder that the reason is about }
        path: { type: string, description: 'That folder''s directory on this machine; never sent to a guest' }
        text: { type: string, description: The reason and its remedy }
        editorText: { $ref: '#/components/schemas/EditorText' }
    DoctorReport:
      type: object
      required: [healthy, checks, findings]
      properties:
        healthy: { type: boolean, description: False if any finding is a problem }
        checks: { type: array, description: One for each area, items: { type: object, properties: { name: { type: string }, result: { type: string, examples: [ok, skipped, note, problem] }, detail: { type: string } } } }
        findings:
          type: array
          description: Problems come first
          items:
            type: object
            properties:
              code: { type: string, description: The fault's stable name, examples: [not-joined, other-newsroom, no-daemon, daemon-hung, home-unusable, bad-settings, daemon-warning, no-network, wrong-interface, dead-route, vpn-captures-route, firewall-here, port-outside-profile, firewall-guests, guest-problem, firewall-colleague, client-isolation, one-way, colleague-silent, peer-unreachable, not-synced, cut-off, multicast-lost, mdns-blocked, port-taken, undiscoverable, address-conflict, clock-skew, mixed-versions, copied-key, long-silent, one-admin, disk-full, disk-read-only, disk-stalled, folder-problem, unprotected, libreoffice-python] }
              severity: { type: string, examples: [problem, note] }
              machines: { type: array, items: { type: string }, description: 'The other machines concerned, such as `Grace on host-2`; empty for this machine' }
              cause: { type: string }
              fix: { type: string }
              commands: { type: array, items: { type: string }, description: The shell commands that `fix` refers to }
              editorText: { $ref: '#/components/schemas/EditorText' }
              lossPercent: { type: integer, description: 'multicast-lost: the highest loss rate' }
    TextTime:
      type: object
      description: Where a text names a time of day, which is in the daemon's time zone
      required: [at, offset, length]
      properties:
        at: { $ref: '#/components/schemas/Time' }
        offset: { type: integer, description: The number of Unicode scalars before it }
        length: { type: integer, description: The number of Unicode scalars that it takes }
        sentence: { type: integer, description: 'In an Explanation, the index of the sentence' }
    MemberPath:
      type: object
      required: [member, via, linked, dialFails]
      properties:
        member: { type: string, description: The id of the member who is heard }
        via: { type: string, examples: [multicast, link, relay, unheard], description: 'The best path. link: over TCP, while multicast does not arrive; relay: only through other members' }
        linked: { type: boolean, description: 'Whether the two have a TCP link. In a healthy newsroom, not every pair has one' }
        dialFails: { type: boolean, description: 'Whether the last attempts to connect to that member by TCP failed. A daemon connects only when it needs a link' }
        multicastLoss: { type: integer, minimum: 0, maximum: 100, description: 'The percentage of that member''s multicast beacons that were lost in about the last minute. Absent before the first few beacons. Colleagues report it in steps of 7' }
    Device:
      type: object
      required: [holder, state]
      properties:
        holder: { $ref: '#/components/schemas/Holder' }
        state: { type: string, examples: [own, waiting, offered], description: 'own: both machines have declared it; waiting: only this machine has; offered: only the other machine has' }
    Kind: { type: string, examples: [person, agent], description: 'agent: an autonomous program' }
    EditorText: { type: string, description: 'The message for an editor, as whole sentences without a command. If it is absent, show the ordinary message' }
    AskOutlook: { type: string, examples: [kept, keptWhileUnsaved, passesIfIdle, passes], description: 'asked: what happens if the holder does not answer. The holder keeps the article, always or while it may be unsaved; or it passes to the asker, if the holder does not work on it or is an agent' }
    FileAlert: { type: object, required: [event, article, text], properties: { event: { type: string, enum: [fileHeld, fileStale, fileArrived, fileChanged, fileNote, fileResolved, fileUnreported] }, conflict: { type: [boolean, 'null'] }, writer: { type: [string, 'null'], description: 'Who has overwritten the file: a member''s id, `here`, or `elsewhere` if that is unknown. Another overwrite by the same person within two minutes updates this alert, and notifies nobody, unless the editor has read it' }, holdersWrite: { anyOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: 'With `writer`: when the holder''s text was last written to the file. An overwrite after another such write gets an alert of its own' }, endsWhenRead: { type: [boolean, 'null'], description: 'The warning ends when it is marked as seen, because no later event ends it' }, recurs: { type: [boolean, 'null'], description: 'A restarted watcher raises the alert again. It is not stored, and a repetition replaces it' }, describesHolder: { type: [boolean, 'null'], description: 'For `fileHeld`: while a colleague''s lock keeps the editor out, the daemon replaces the texts with what it knows about that colleague, and keeps them current' }, lostText: { type: [boolean, 'null'], description: 'A text was overwritten, displaced or deleted, so the desktop notification has the urgency critical' }, keptVersion: { type: [boolean, 'null'], description: 'The event''s `keptVersion`' }, article: { $ref: '#/components/schemas/ArticleID' }, text: { type: string, minLength: 1, maxLength: 2048, pattern: '^[^\x00-\x1F\x7F-\x9F]+$' }, editorText: { $ref: '#/components/schemas/Text', maxLength: 2048, description: 'The event''s `editorText`, at most 2,048 bytes; by default, `text` as a sentence' }, translations: { type: [object, 'null'], additionalProperties: { type: string }, description: 'For a guest: `editorText` by language' }, session: { $ref: '#/components/schemas/OptionalSessionID' } } }
    LanguageSetting: { type: object, required: [language, chosen], properties: { language: { type: string, description: 'The code of the language in use, such as de' }, chosen: { type: [string, 'null'], description: Null while the locale decides } } }
    FolderList:
      type: object
      required: [folders, alerts]
      properties:
        folders: { type: array, items: { $ref: '#/components/schemas/FolderReport' } }
        alerts: { type: array, items: { $ref: '#/components/schemas/Event' }, description: 'The last 20 events about files, oldest first' }
        openAlerts: { type: array, items: { $ref: '#/components/schemas/Event' }, description: 'Those whose cause has not ended. For a guest: the guest''s own alerts, until they are marked as seen' }
        unseenAlerts: { type: array, items: { $ref: '#/components/schemas/Event' }, description: 'The open alerts that have not been marked as seen. One that only reports what happened then leaves `openAlerts` too. Up to 100 of the type `fileChanged` outlast later alerts and restarts' }
        lastAlert: { type: integer, format: int64, description: 'The number of the newest alert, for `POST /v1/notices/seen`' }
        declined: { type: array, items: { type: string }, description: 'The colleagues'' folders that this editor does not use; absent for a guest' }
        openedKinds: { type: array, items: { type: string }, description: 'The lower-case extensions that POST /v1/documents/{article}/open accepts; it may still refuse a file by its content. Absent for a guest' }
        protection: { $ref: '#/components/schemas/Protection', description: 'Only for a guest: that of the hosting machine. The guest is protected if both this and `protection` in the guest account''s DaemonSummary say so' }
    FolderReport:
      type: object
      required: [name, path, mode, fileCount, files, openOutside, warnings]
      properties:
        name: { type: string, maxLength: 64, pattern: '^[^\x00-\x1F\x7F-\x9F]*$', description: 'The prefix of the folder''s article ids, at most 64 bytes; empty if it has not been read yet' }
        path: { type: string }
        mode: { type: string, examples: [share, copy] }
        state: { type: [string, 'null'], examples: [watched, partial, unavailable], description: 'How much of it is protected. An unavailable folder is not announced to colleagues' }
        unnamed: { type: [boolean, 'null'], description: 'True if it is unavailable because its `.byline` is missing or has no valid name' }
        limitation: { type: [string, 'null'], description: 'A sentence on why saves without a marker are not kept here, or their overwrites not reported; absent if both work. It is no warning' }
        editorLimitation: { type: [string, 'null'], description: 'The `limitation` in the editor''s language' }
        fileCount: { type: integer, minimum: 0, maximum: 9007199254740991 }
        files: { type: array, description: 'Up to 200 files, newest first', items: { type: object, required: [article, modified], properties: { article: { type: string }, fullName: { type: string, description: 'The name of the folder and the real path, if the id is shortened or has replaced characters' }, modified: { $ref: '#/components/schemas/Time' } } } }
        openOutside: { type: array, description: 'Files with a marker of another user or machine, and no lock', items: { type: object, required: [article, program], properties: { article: { type: string }, program: { type: string }, user: { type: [string, 'null'] }, since: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: 'When the marker was written' }, alternatives: { type: [array, 'null'], items: { type: string }, description: 'Other articles that the marker may belong to, because Word shortens names' } } } }
        warnings: { type: array, items: { type: string } }
        conflicts: { type: [array, 'null'], description: 'The open conflicts, newest first; absent if there are none', items: { type: object, required: [article, authors, text], properties: { article: { type: string }, authors: { type: array, items: { type: string }, description: The known authors of the texts }, own: { type: [boolean, 'null'], description: Whether one text is this editor's }, others: { type: [array, 'null'], items: { type: string }, description: The authors other than this editor }, text: { type: string, description: The sentence that reports it in `warnings` } } } }
    Directory: { type: [string, 'null'], pattern: '^[^\x00]+$', description: 'An absolute path. Browse and add also take it as people type it: with ~ or $HOME, relative to the home directory, as a file:// URL, or with quotes or blanks around it. Browsing begins in the home directory' }
    DirectoryReport:
      type: object
      required: [path, rulesFiles, articles, hasMore]
      properties:
        path: { type: string, description: The path after links are resolved }
        name: { type: string, description: 'The name in its `.byline`, or else the name that the folder had before' }
        mode: { type: string, examples: [share, copy], description: Absent if it cannot be recognized }
        tool: { type: string, description: The sync tool that carries it }
        articles: { type: integer, description: 'The number of its documents' }
        hasMore: { type: boolean, description: 'Whether that count was cut short' }
        replaces: { type: string, description: 'The directory that would no longer be watched: the folder''s old place, or a parent that was chosen by mistake' }
        leftover: { type: string, description: 'The path of this editor''s unused `.byline` above it, which would be deleted' }
        rulesFiles: { type: array, items: { type: string }, description: The files to which `writeIgnores` adds rules }
        problem: { type: string, description: Why it cannot be added }
        editorText: { type: string, description: The problem in the editor's language }
        directories: { type: array, items: { type: string }, description: 'browse: the names of its subdirectories, except hidden ones' }
    RevisionPrefix: { type: string, pattern: '^[0-9a-fA-F]{8,}$', description: 'A revision, or at least its first 8 digits' }
    KeptVersion:
      type: object
      required: [revision, at, reason, bytes]
      properties:
        revision: { type: string }
        at: { $ref: '#/components/schemas/Time' }
        reason: { type: string, description: Why it was kept }
        bytes: { type: integer }
        author: { type: string, description: 'The author of a conflict''s text or of a merge, if known' }
        own: { type: boolean, description: True if that author is this editor; otherwise absent }
        merged: { type: boolean, description: 'True for the result of a merge; otherwise absent' }
    MergedParagraph:
      type: object
      required: [part, runs, excerpt, close]
      properties:
        part: { type: string, examples: [Text, Footnotes and endnotes, Headers, Footers, Comments] }
        excerpt: { type: boolean, description: Whether it or a neighbour is changed }
        close: { type: boolean, description: 'Whether one side changed it, and the other changed it or a neighbour' }
        runs:
          type: array
          items:
            type: object
            required: [change, text, joined, sides]
            properties:
              change: { type: string, examples: [same, added, removed] }
              text: { type: string }
              joined: { type: boolean, description: True if no space precedes it }
              sides: { type: array, items: { type: integer }, description: 'Who made the change, as indices into `authors`' }
    MergeReport:
      type: object
      required: [article, mergeable, merged, changes, overlaps]
      properties:
        article: { type: string }
        revision: { type: string, description: The revision of the file }
        text: { type: string, description: Identifies the other text }
        base: { type: string, description: The revision that both were made from }
        mergeable: { type: boolean }
        merged: { type: boolean }
        reason: { type: string, description: Why the texts cannot be merged }
        summary: { type: string, description: The changes or the overlaps in a few words }
        changes: { description: Each author's changes }
        overlaps: { type: array, items: { type: string } }
        result: { type: array, items: { $ref: '#/components/schemas/MergedParagraph' }, description: 'The merged text in reading order, if `mergeable`' }
        authors:
          type: array
          description: 'The author of the file''s text, and then that of the other text'
          items:
            type: object
            required: [own]
            properties:
              author: { type: string, description: The author's name as messages show it }
              editor: { type: string, description: The editor's name alone }
              own: { type: boolean, description: Whether this editor wrote it }
              at: { $ref: '#/components/schemas/Time' }
        holder: { $ref: '#/components/schemas/Holder', description: The colleague or agent who holds the article }
    Revision:
      type: object
      required: [revision, by, at]
      properties:
        revision: { type: string }
        base: { type: string, description: 'The revision that its text was made from, if that is known' }
        by: { $ref: '#/components/schemas/Holder' }
        at: { $ref: '#/components/schemas/Time' }
        stamp: { type: integer, description: 'The Lamport stamp of the save' }
        baseStamp: { type: integer, description: 'The stamp of the save of `base`, if the saver knew it' }
        run: { type: string, description: 'The same for consecutive saves of one member, each made from the one before' }
        origin: { type: object, description: 'The save from which the run began', required: [revision], properties: { revision: { type: string }, stamp: { type: integer }, run: { type: string } } }
    GuestSave:
      description: A save that a guest has reported after the last recorded revision. Its own revision is unknown
      type: object
      required: [by, since, at]
      properties:
        by: { $ref: '#/components/schemas/Holder' }
        since: { $ref: '#/components/schemas/Time', description: When the editor claimed the article }
        at: { $ref: '#/components/schemas/Time', description: When the editor reported the save }
    Holder:
      type: object
      required: [member, editor, device, self, kind, agent]
      properties:
        kind: { $ref: '#/components/schemas/Kind' }
        agent: { type: [string, 'null'], description: 'The agent that holds the article on the editor''s machine' }
        member: { type: string, description: 'The member''s key, 64 hexadecimal digits' }
        editor: { type: string }
        device: { type: string }
        self: { type: boolean, description: Whether this is the daemon's own member }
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
        established: { type: boolean, description: Whether a majority of the machines has acknowledged the claim }
        reason: { type: [string, 'null'], description: The holder's reason for the take-over }
        activity: { type: [string, 'null'], examples: [active, idle], description: 'Whether a user is active on the holder''s machine; null if unknown, as while a guest holds an article by hand' }
        lastActive: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: 'The time of the holder''s last activity, to the minute' }
        lastRevision: { oneOf: [{ $ref: '#/components/schemas/Revision' }, { type: 'null' }], description: 'The last recorded save of the article' }
        context: { description: 'The JSON that the holder''s application attached to the claim; absent if there is none' }
        changes: { $ref: '#/components/schemas/ChangeStatus', description: 'If absent, the state is unknown. Do not treat that as saved' }
        handover: { $ref: '#/components/schemas/HandoverReport', description: 'How the previous tenure ended; absent if there is nothing to report' }
        away: { $ref: '#/components/schemas/AwayNote', description: The holder's away note }
        reserved: { type: boolean, description: 'True if the lock is reserved; otherwise absent. A reserved lock stays `held` while its holder is offline. If it is a folder''s file or has unsaved changes, it becomes an orphan with unsaved changes instead' }
        lasting: { type: boolean, description: 'True if this member holds the lock, and no session ends it at present; otherwise absent. Without `untilOpened`, it lasts until it is released' }
        untilOpened: { type: boolean, description: 'True if this member got the lock from a colleague, and no session has claimed it since; otherwise absent. `lasting` is then true too. Once a session has claimed it, it ends with its last session. A `refreshed` event reports the change' }
        seenBy:
          description: How many of the online members are known to have received the claim
          type: object
          required: [count, of]
          properties: { count: { type: integer }, of: { type: integer }, lowerBound: { type: boolean, description: 'True if more members may have received it. The count is exact only for this member''s locks under the policy advisory' } }
        missing:
          description: For a pending claim of this member, how many acknowledgements are missing, and which members have not sent one
          type: [object, 'null']
          required: [count, members]
          properties: { count: { type: integer }, members: { type: array, items: { $ref: '#/components/schemas/Holder' } } }
        line: { type: array, items: { $ref: '#/components/schemas/Waiter' }, description: 'The waiting members, in order; empty for a pending claim' }
    Waiter:
      type: object
      required: [who, asks, note]
      properties:
        who: { $ref: '#/components/schemas/Holder' }
        note: { type: [string, 'null'] }
        asks: { type: boolean, description: Whether the member has asked the holder and has no answer yet }
        message: { type: string, description: 'The message of that request, for the holder and the asker' }
        askedAt: { $ref: '#/components/schemas/Time', description: 'When that request arrived, for the holder' }
        expectedAt:
          $ref: '#/components/schemas/Time'
          description: >-
            When the holder expects to finish, after the answer `later`. Only the holder and the asker get it, until
            that time has passed or their daemon restarts.
    LockRequest:
      description: A claim. Null is the same as absent.
      type: object
      properties:
        desk: { $ref: '#/components/schemas/Text', maxLength: 64, description: 'The section; at most 64 bytes' }
        title: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'The headline; at most 256 bytes' }
        note: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'A note for colleagues, shown in the line and with the claim; at most 256 bytes' }
        session: { $ref: '#/components/schemas/OptionalSessionID', description: 'The session whose end also ends the claim' }
        agent: { $ref: '#/components/schemas/AgentName' }
        revision: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'The revision of the caller''s copy, which causes a warning if another revision was saved last; at most 128 bytes' }
        offline: { type: [boolean, 'null'], default: false, description: 'Allows claiming a colleague''s article while this machine is cut off, or is alone and does not know that the holder has left' }
        confirmed: { type: [boolean, 'null'], default: false, description: 'In a session: a person has just requested the claim, which verifies the lock while the daemon is alone' }
        above: { $ref: '#/components/schemas/TokenFloor' }
        context: { $ref: '#/components/schemas/ClaimContext' }
        resume: { $ref: '#/components/schemas/ResumedClaim' }
        lease: { $ref: '#/components/schemas/Lease' }
        reserve: { type: [boolean, 'null'], default: false, description: 'Whether the lock stays while this machine is off, and does not pass to the line or after an unanswered request. It also reserves a lock that this member holds already. It is a bad request with `agent` or `session`, in a batch, and for take, wait or ask' }
        untilOpened: { type: [boolean, 'null'], default: false, description: 'Whether the claim leaves the lifetime of a lock that this member holds as it is, so that it counts neither as opening the article nor as a claim by hand. Outside a session, a new lock then has `untilOpened`' }
      not:
        required: [reserve]
        properties: { reserve: { const: true } }
        anyOf:
          - { required: [session], properties: { session: { type: string } } }
          - { required: [agent], properties: { agent: { type: string, minLength: 1 } } }
    ReleaseRequest:
      description: A release. Null is the same as absent.
      type: object
      properties:
        note: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'A note for the next holder; at most 256 bytes' }
        revision: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'The CMS''s name for the saved revision, passed on to the next holder; at most 128 bytes' }
        session: { type: [string, 'null'], description: 'With `exclusive`: the id of the session. Otherwise it is ignored' }
        exclusive: { type: [boolean, 'null'], default: false, description: 'Ends only the claim or place in line of the exclusive `session`, even if that session has ended' }
        agent: { $ref: '#/components/schemas/AgentName' }
    TakeRequest:
      description: A take-over. Null is the same as absent.
      type: object
      properties:
        note: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'A note for colleagues, shown in the line and with the claim; at most 256 bytes' }
        session: { $ref: '#/components/schemas/OptionalSessionID', description: 'The session whose end also ends the claim' }
        agent: { $ref: '#/components/schemas/AgentName' }
        revision: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'The revision of the caller''s copy, which causes a warning if another revision was saved last; at most 128 bytes' }
        offline: { type: [boolean, 'null'], default: false, description: 'Allows claiming a colleague''s article while this machine is cut off, or is alone and does not know that the holder has left' }
        reason: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'The reason, shown to the current holder; at most 256 bytes' }
        confirmed: { type: [boolean, 'null'], default: false, description: 'The user has confirmed the take-over although the holder may be active' }
        from: { type: [string, 'null'], description: 'The holder for whom the user confirmed, as a name or a member key. If another member holds the article by now, the request is refused with needsConfirmation again' }
        force: { type: [boolean, 'null'], default: false, description: 'Allows an agent to take the article from a person' }
        now: { type: [boolean, 'null'], default: false, description: 'Takes over without letting the holder save first' }
        undo: { type: [boolean, 'null'], default: false, description: 'Takes the article back without confirmation within 10 minutes of losing it; otherwise refused with `nothingToUndo`' }
        above: { $ref: '#/components/schemas/TokenFloor' }
        context: { $ref: '#/components/schemas/ClaimContext' }
        resume: { $ref: '#/components/schemas/ResumedClaim' }
        lease: { $ref: '#/components/schemas/Lease' }
    WaitRequest:
      description: A claim that may wait in line. Null is the same as absent.
      type: object
      properties:
        desk: { $ref: '#/components/schemas/Text', maxLength: 64, description: 'The section; at most 64 bytes' }
        title: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'The headline; at most 256 bytes' }
        note: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'A note for colleagues, shown in the line and with the claim; at most 256 bytes' }
        session: { $ref: '#/components/schemas/OptionalSessionID', description: 'The session whose end also ends the claim or request' }
        agent: { $ref: '#/components/schemas/AgentName' }
        revision: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'The revision of the caller''s copy, which causes a warning if another revision was saved last; at most 128 bytes' }
        confirmed: { type: [boolean, 'null'], default: false, description: 'In a session: a person has just requested the claim, which verifies the lock while the daemon is alone' }
        seconds: { type: [number, 'null'], minimum: 0, maximum: 31622400, description: 'How long to wait, even across restarts and sleep; unlimited by default' }
        lasting: { type: [boolean, 'null'], default: false, description: 'Whether the claim stays when the session ends. It then lasts until it is released or, with `question`, until it is opened' }
        question: { type: [string, 'null'], description: 'In a stream: the `question` id of a request to the holder. The wait ends if the holder declines that request' }
        acksOnly: { type: [boolean, 'null'], default: false, description: 'In a stream: waits only for the acknowledgements of an existing claim (policy quorum), and never joins the line' }
        above: { $ref: '#/components/schemas/TokenFloor' }
        context: { $ref: '#/components/schemas/ClaimContext' }
        resume: { $ref: '#/components/schemas/ResumedClaim' }
        lease: { $ref: '#/components/schemas/Lease' }
    GiveRequest:
      description: A hand-over. Null is the same as absent.
      type: object
      required: [to]
      properties:
        to: { type: string, minLength: 1, description: 'The recipient: an editor name, a device name, a member key, or at least the first 8 digits of a key' }
        note: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'A note for the next holder; at most 256 bytes' }
        agent: { $ref: '#/components/schemas/AgentName' }
    AskRequest:
      description: A request to the holder. Null is the same as absent.
      type: object
      properties:
        message: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'A message for the holder; at most 256 bytes' }
        seconds: { type: [integer, 'null'], minimum: 1, maximum: 86400, description: 'How long the holder has to answer, by default 120; values below 30 are raised to 30' }
        session: { $ref: '#/components/schemas/OptionalSessionID', description: 'The session whose end also ends the claim or request' }
        agent: { $ref: '#/components/schemas/AgentName' }
    AnswerRequest:
      description: The holder's answer. Null is the same as absent.
      type: object
      required: [answer]
      properties:
        answer: { type: string, enum: [give, decline, later] }
        seconds: { type: [number, 'null'], description: 'Required with `later`: the number of seconds until the hand-over, 1 to 86400' }
        to: { $ref: '#/components/schemas/Name', description: 'Required if there are several requests: an editor name, a device name, a member key, or at least the first 8 digits of a key' }
        message: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'A message for the colleague who has asked; at most 256 bytes' }
        agent: { $ref: '#/components/schemas/AgentName' }
      oneOf:
        - properties: { answer: { enum: [give, decline] } }
        - required: [seconds]
          properties: { answer: { const: later }, seconds: { type: integer, minimum: 1, maximum: 86400 } }
    CheckRequest:
      description: 'A `claim`, a `token`, both if they belong together, or neither. An empty `revision` is `staleCopy` once the article has a recorded save; null compares nothing. The fields `session`, `agent`, `form`, `sequence` and `signal` are ignored, and any other is refused unless it is null'
      type: object
      properties:
        revision: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'The revision on which the text to be saved is based; at most 128 bytes' }
        claim: { $ref: '#/components/schemas/ClaimID', description: 'The claim to check (a lock''s `claim`); defaults to this member''s current claim. Two sides of a partition can assign the same token to different claims' }
        token: { type: [integer, 'null'], minimum: 0, maximum: 9007199254740991, description: 'The token to check. With `claim`, it must be that claim''s token' }
        session: {}
        agent: {}
        form: {}
        sequence: {}
        signal: {}
      additionalProperties: { type: 'null' }
    SavedRequest:
      description: The report of a save. Null is the same as absent.
      type: object
      properties:
        revision: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'The CMS''s name for the saved revision, passed on to the next holder; at most 128 bytes' }
        base: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'The revision on which the text is based, by default the one that the holder last reported; at most 128 bytes' }
        claim: { $ref: '#/components/schemas/ClaimID', description: 'The claim that permitted the save' }
        session: { $ref: '#/components/schemas/OptionalSessionID', description: 'The reporting session' }
        sequence: { $ref: '#/components/schemas/ReportSequence' }
        changes: { type: [string, 'null'], enum: [saved, unsaved, possiblyUnsaved, null], description: 'The state after the save; default is `saved`' }
        cannotSave: { $ref: '#/components/schemas/CannotSave' }
    ChangesRequest:
      description: The report of unsaved changes. Null is the same as absent.
      type: object
      properties:
        changes: { type: [string, 'null'], enum: [unsaved, possiblyUnsaved, unchanged, null], description: 'The state of the program''s text; default is `unsaved`' }
        session: { $ref: '#/components/schemas/OptionalSessionID', description: 'The reporting session' }
        sequence: { $ref: '#/components/schemas/ReportSequence' }
        cannotSave: { $ref: '#/components/schemas/CannotSave' }
    BatchRequest:
      description: A claim of several articles. Null is the same as absent.
      type: object
      required: [articles]
      properties:
        articles: { $ref: '#/components/schemas/ArticleList' }
        desk: { $ref: '#/components/schemas/Text', maxLength: 64, description: 'The section; at most 64 bytes' }
        note: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'A note for colleagues, shown in the line and with the claim; at most 256 bytes' }
        session: { $ref: '#/components/schemas/OptionalSessionID', description: 'The session whose end also ends the claim' }
        agent: { $ref: '#/components/schemas/AgentName' }
        offline: { type: [boolean, 'null'], default: false, description: 'Allows claiming a colleague''s article while this machine is cut off, or is alone and does not know that the holder has left' }
    BatchReleaseRequest:
      description: A release of several articles. Null is the same as absent.
      type: object
      required: [articles]
      properties:
        articles: { $ref: '#/components/schemas/ArticleList' }
        note: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'A note for the next holder; at most 256 bytes' }
        agent: { $ref: '#/components/schemas/AgentName' }
    AwayRequest:
      description: An away note. Null is the same as absent.
      type: object
      properties:
        note: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'The note that colleagues see; at most 256 bytes' }
    ArticleList: { type: array, minItems: 1, maxItems: 16, items: { $ref: '#/components/schemas/ArticleID' } }
    BatchAnswer:
      type: object
      required: [outcome, text, answers]
      properties:
        outcome: { type: string, examples: [held, pending, released, refused] }
        text: { type: string }
        answers: { type: array, items: { $ref: '#/components/schemas/LockAnswer' } }
    ChangeStatus:
      description: The state of the text, as reported by the holder's programs
      type: object
      required: [state, since]
      properties:
        state: { type: string, examples: [unchanged, saved, possiblyUnsaved, unsaved] }
        since: { $ref: '#/components/schemas/Time' }
        revision: { type: string, description: 'saved: the revision, if the save has a name' }
    HandoverReport:
      description: The state of the text at the end of a tenure
      type: object
      required: [from, state, text]
      properties:
        from: { $ref: '#/components/schemas/Holder' }
        state: { type: string, examples: [saved, unchanged, unsaved, possiblyUnsaved, unknown] }
        since: { $ref: '#/components/schemas/Time' }
        revision: { type: string }
        note: { type: string, description: The previous holder's note for the next holder }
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
        summary: { type: array, items: { type: string }, description: 'The same explanation without tokens and other details of the protocol' }
        summaryTime: { $ref: '#/components/schemas/TextTime', description: 'Like `textTime`, but for `summary`' }
        editorText: { $ref: '#/components/schemas/EditorText' }
        textTime: { $ref: '#/components/schemas/TextTime' }
        lock: { $ref: '#/components/schemas/Lock' }
        rule: { type: string, examples: [unopposed, takeover, highestTerm, established, lowestStamp, lowestMember, stayedConnected, heldFirst, outlasted, majority] }
        lost: { type: array, items: { type: object, required: [holder, claim, term], properties: { holder: { $ref: '#/components/schemas/Holder' }, claim: { type: string }, term: { type: integer }, reason: { type: string } } } }
        check: { type: string, examples: [current, stale, free, pending, unverified], description: The outcome of a check without token and revision }
        maySave: { type: boolean }
    SessionRequest:
      type: object
      properties:
        session: { type: [string, 'null'], pattern: '^[0-9a-f]{32}$' }
        agent: { $ref: '#/components/schemas/Text', maxLength: 64, description: The name of the agent that uses the session; omit it if a person uses the session }
        exclusive: { type: [boolean, 'null'], description: 'Whether the session shares its claims with no other program on this machine; if omitted, an existing session keeps its setting. It shares no place in line either: a person''s `wait` or `ask` replaces an agent''s, and a person''s `take` ends the agent''s claim' }
    LockAnswer:
      type: object
      required: [outcome, text, lock]
      properties:
        outcome: { type: string, examples: [held, pending, waiting, asked, refused, released, given, answered, left, free, saved, reported] }
        article: { type: string, description: Only in a BatchAnswer }
        textTime: { $ref: '#/components/schemas/TextTime' }
        text: { type: string, description: 'The result, or the cause of a refusal' }
        editorText: { $ref: '#/components/schemas/EditorText' }
        lock: { oneOf: [{ $ref: '#/components/schemas/Lock' }, { type: 'null' }], description: 'The article''s current lock' }
        place: { type: integer, minimum: 1, description: 'waiting: the place in line' }
        next: { $ref: '#/components/schemas/Holder', description: 'released, given: the next holder; answered: the member who asked; refused: the member who gets the article next' }
        refusal:
          type: string
          examples: [heldByOther, pendingOther, keptForOther, cutOff, needsConfirmation, agentMustForce, exclusive, notHeld, heldBySelf, notInLine, absent, notAsked, askedByMany, declined, expired, superseded, unsaved, nothingToUndo]
          description: 'refused: the reason'
        warning: { type: string, description: 'held, pending: a human-readable warning that the caller''s revision is not the last one saved, or that a colleague holds a similar id. For a guest, also that the file may be open outside Byline. held, released: that no colleague knows yet that a reservation has begun or ended' }
        similarLocks: { type: array, items: { type: string }, description: 'The similar ids that `warning` names' }
        holderGone: { type: boolean, description: 'refused, asked, waiting: true if the holder is gone, and so cannot answer a request; otherwise absent' }
        question: { type: string, description: 'asked: the id of the request; the notice of its answer has the same id' }
        seconds: { type: integer, minimum: 30, description: 'asked: how long the holder has to answer; a shorter time is raised to 30' }
        ifUnanswered: { $ref: '#/components/schemas/AskOutlook' }
        more: { type: boolean, description: 'In a stream: the request is still in progress, and another answer follows' }
    CheckAnswer:
      type: object
      required: [outcome, text, lock]
      properties:
        outcome: { type: string, examples: [current, stale, staleCopy, orphaned, free, pending, unverified] }
        text: { type: string, description: 'What the outcome means, and what to do before saving' }
        lock: { oneOf: [{ $ref: '#/components/schemas/Lock' }, { type: 'null' }], description: 'The article''s lock, or the pending claim' }
        connectivity: { $ref: '#/components/schemas/Connectivity' }
        lastContact: { $ref: '#/components/schemas/Time', description: 'The time of the last contact with a colleague; absent while connected, or if there has never been contact' }
        warning: { type: string, description: 'current: the daemon has never seen the revision, which may have been saved while it was offline' }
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
        editing: { type: array, items: { type: string }, description: The articles that the member holds }
        viewing: { type: array, items: { type: string }, description: The articles that are open on the member's machine }
        kind: { $ref: '#/components/schemas/Kind' }
        activity: { type: [string, 'null'], examples: [active, idle] }
        lastActive: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }] }
        agents: { type: array, description: The agents on the member's machine and the articles that they hold, items: { type: object, required: [agent, editing], properties: { agent: { type: string }, editing: { type: array, items: { type: string } } } } }
        lastHeard: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }] }
        role: { type: string, examples: [editor, admin] }
        own: { type: boolean, description: 'Whether this is another machine of this editor, as declared by both machines' }
        away: { $ref: '#/components/schemas/AwayNote' }
        changes: { type: object, additionalProperties: { $ref: '#/components/schemas/ChangeStatus' }, description: 'The reported state of the articles in `editing`' }
        folders: { type: array, items: { type: string }, description: 'The names of the folders that the member watches' }
        host: { $ref: '#/components/schemas/Member/properties/host' }
        person: { type: string, description: 'An id that the linked machines of one editor share: the lowest of their member ids. Equal names alone do not make one person' }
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
        provisional: { type: boolean, description: 'Whether the member joined with an invite and no admin''s daemon has learned of it yet' }
        votes: { type: boolean, description: 'Whether the member''s acknowledgements count; only under the policy quorum' }
        version: { type: string, description: 'The version of the member''s daemon, if this daemon has received it since starting' }
        tooOld: { type: boolean, description: 'Present and true if the member''s daemon is too old to work with this one' }
        host: { type: string, description: 'For a seat: the id of the member that hosts it' }
        rank: { type: integer, description: 'For an admin: the position among the admins, from 1. An admin can remove only those with a higher number' }
        lastHeard: { $ref: '#/components/schemas/Time', description: 'When this daemon last heard the member; absent if it never has, and for itself' }
    FormerMember:
      type: object
      required: [member, by]
      properties:
        member: { $ref: '#/components/schemas/Holder' }
        by: { $ref: '#/components/schemas/Holder', description: 'The admin who removed the member, or the member itself if it left' }
        reason: { type: string }
    SeatList:
      type: object
      required: [enabled, seats]
      properties:
        enabled: { type: boolean }
        url: { type: string, description: 'The origin at which guests reach the gateway, while it runs' }
        listen: { type: string, description: 'ADDRESS:PORT, while the gateway runs' }
        fingerprint: { $ref: '#/components/schemas/Fingerprint' }
        pid: { type: integer, description: 'The gateway''s process' }
        problem: { type: string, description: Why the gateway does not run }
        warnings: { type: array, items: { type: string }, description: 'Why guests may not get in, or may not see all articles' }
        seats:
          type: array
          items:
            type: object
            required: [name, member, state, signedIn]
            properties:
              name: { type: string }
              member: { type: string }
              state: { type: string, examples: [active, asleep, removed], description: 'active: its daemon runs. removed: it is no longer a member' }
              signedIn: { type: boolean, description: Whether a browser has a valid token }
              linkExpires: { $ref: '#/components/schemas/Time', description: 'When the seat''s unused link expires' }
    SeatLink:
      type: object
      required: [name, url, code, expires, qrCode, warnings]
      properties:
        name: { type: string }
        url: { type: string, description: 'ORIGIN/#code=CODE. It signs one browser in' }
        code: { type: string }
        expires: { $ref: '#/components/schemas/Time' }
        qrCode: { type: array, items: { type: string, pattern: '^[01]+$' }, description: 'The rows of the QR code of `url`, in which 1 is a dark module' }
        fingerprint: { $ref: '#/components/schemas/Fingerprint' }
        warnings: { type: array, items: { type: string } }
    Fingerprint: { type: string, pattern: '^[0-9A-F]{2}(:[0-9A-F]{2}){31}$', description: 'The SHA-256 fingerprint of the gateway''s certificate, if the gateway has made it' }
    DoorStatus:
      type: object
      required: [stage, failures]
      properties:
        stage: { type: string, enum: [waiting, asking, accepted, invited, expired, tooManyTries, closed], description: 'At `asking` the admin types the digits, and at `accepted` the newcomer confirms. The last four are final.' }
        editor: { type: string, description: Who asks. It proves nothing until the digits match. }
        device: { type: string }
        failures: { type: array, items: { type: string, enum: [wrongDigits, abandoned, invalid, late] }, description: Why each try has failed. The third closes the door. }
        problem: { type: string, description: Why the invite could not be signed }
    OpenInvite:
      type: object
      required: [invite, by, role, usesLeft, expires]
      properties:
        invite: { type: string, description: 'The invite''s id' }
        by: { $ref: '#/components/schemas/Holder' }
        role: { type: string, examples: [editor, admin] }
        usesLeft: { type: integer }
        expires: { $ref: '#/components/schemas/Time' }
    Invitation:
      type: object
      required: [code, expires]
      properties:
        code: { type: string, description: 'The argument for `byline join`: 56 capital letters and digits in groups of 7, separated by hyphens', examples: [05M8G2R-4Q7ZTK1-XW3N9PB-H6CVD0E-JSY2A8F-GM5R4T7-Q1ZKX9W-N3PBH6C] }
        expires: { $ref: '#/components/schemas/Time' }
    MemberRequest:
      type: object
      properties:
        member: { $ref: '#/components/schemas/Name', description: 'The target member: an editor name, a device name, a member key, or at least the first 8 digits of a key' }
        code: { $ref: '#/components/schemas/Name', description: 'recover: the code that was printed when the newsroom was founded, or a text that contains it' }
        editor: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'rename: the editor''s new name' }
        device: { $ref: '#/components/schemas/Text', maxLength: 128, description: 'rename: the machine''s new name' }
        reason: { $ref: '#/components/schemas/Text', maxLength: 256, description: 'remove, rekey: the reason, shown to all members' }
        confirmed: { type: [boolean, 'null'], default: false, description: 'Whether the caller has accepted the consequences' }
    MemberAnswer:
      type: object
      required: [outcome, text, member]
      properties:
        outcome: { type: string, examples: [done, needsConfirmation] }
        text: { type: string, description: 'The result, or the consequences that need confirmation' }
        member: { $ref: '#/components/schemas/Holder', description: 'The affected member. To confirm, send its key' }
        invitation: { $ref: '#/components/schemas/Invitation', description: 'rekey, once completed: the invite code for the editor' }
        sideEffects: { type: array, items: { type: string }, description: 'needsConfirmation: the clauses of `text` about the majority, and about other members and invites' }
    Status:
      type: object
      required: [newsroom, name, policy, self, peers, members, cutOff, discovery, stateDigest, pending, lamport, version, instance, pid, port, board, warnings, counters]
      properties:
        newsroom: { type: string }
        name: { type: string }
        policy: { type: string, examples: [advisory, quorum] }
        self: { type: object, required: [member, editor, device], properties: { member: { type: string }, editor: { type: string }, device: { type: string } } }
        peers: { type: integer, description: 'The number of online members, excluding this one' }
        members: { type: integer }
        cutOff: { type: boolean, description: 'Whether claiming a colleague''s article requires `offline`. Under the policy quorum, this is true only while the daemon receives nothing from any member' }
        connectivity: { $ref: '#/components/schemas/Connectivity' }
        caughtUp: { type: boolean, description: 'Whether this daemon''s view of the newsroom is up to date, as after the event `caughtUp`' }
        undoable: { type: array, items: { type: string }, description: 'The articles that this editor may take back, the latest loss first' }
        warningDetails: { type: array, items: { $ref: '#/components/schemas/DaemonWarning' }, description: The warnings with their codes }
        protection: { $ref: '#/components/schemas/Protection' }
        language: { type: string, description: 'The language of every `editorText`, such as de' }
        cutOffReason:
          type: string
          examples: [listening, sleeping, unheard, syncing, behind, noMajority, colleaguesMoved, hubSilent, suspectedPartition, unreachable, awaitingGateway, hearsNobody]
          description: |
            Why this machine is cut off:
            - `listening`: The daemon started or woke less than 5 s ago.
            - `sleeping`: The machine is going to sleep. If that fails, this ends after 35 s.
            - `unheard`: The daemon hears colleagues, but they do not hear it.
            - `syncing`: It is heard, but has not synced yet.
            - `noMajority`: Under the policy quorum, it reaches no majority.
            - `colleaguesMoved`: No colleague is heard, and a machine announces that it has moved to a new newsroom.
            - `hubSilent`: No colleague is heard, and neither is the always-on member at a configured address on another network.
            - `suspectedPartition`: Several colleagues vanished together. Two laptops that were closed within 10 s can look like that; if they did leave, restart the daemon. Without logind, or if the network goes down first, a sleep is not announced, and counts as vanishing.
            - `unreachable`: A colleague's daemon answers only mDNS. Behind a router that reflects mDNS, a daemon that has vanished seems to answer for up to two minutes.
            - `behind`: This machine has missed a colleague's change, and has no TCP link over which to fetch it.
            - `awaitingGateway`: The router of a known network ignores probes.
            - `hearsNobody`: Neither a colleague nor the router of a known network responds.
        lastContact: { $ref: '#/components/schemas/Time', description: The time of the last contact with a colleague; absent if there has never been contact }
        discovery: { type: string }
        stateDigest: { type: string, description: It does not cover the history }
        pending: { type: array, items: { type: string }, description: The articles for which this member is waiting for acknowledgements }
        lamport: { type: integer }
        version: { type: string }
        instance: { type: string }
        pid: { type: integer }
        port: { type: integer }
        board:
          type: object
          required: [url, message]
          properties:
            url: { type: [string, 'null'], description: The board's URL }
            message: { type: [string, 'null'], description: The reason why the board is not running }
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
              version: { type: string, description: 'Absent if this daemon has had no contact with the member since starting' }
              tooOld: { type: boolean, description: 'Whether the member''s daemon is too old to work with this one' }
    History:
      type: object
      required: [tenures, cut, begins]
      properties:
        tenures: { type: array, items: { $ref: '#/components/schemas/PastTenure' }, description: 'Ordered by start time; without `page`, at most the newest 1,000' }
        cut: { type: boolean, description: Whether older tenures were omitted }
        begins: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: When the oldest change in the journal was received }
        next: { type: string, description: 'With `page`: an opaque cursor for the following page; absent after the last' }
    PastTenure:
      type: object
      required: [text, article, holder, claim, token, since, learned, desk, title, note, end]
      properties:
        text: { type: string, description: 'A human-readable summary of the tenure' }
        article: { type: string }
        desk: { type: [string, 'null'] }
        title: { type: [string, 'null'] }
        note: { type: [string, 'null'] }
        holder: { $ref: '#/components/schemas/Holder' }
        claim: { type: string, description: 'The latest claim of the tenure, as <lamport>-<member>' }
        token: { type: integer, maximum: 9007199254740991 }
        since: { $ref: '#/components/schemas/Time', description: According to the holder's clock }
        learned: { $ref: '#/components/schemas/Time', description: 'When the tenure became known, according to the clock of this daemon or of the daemon that supplied the missed history' }
        end:
          description: Null if the tenure is not known to have ended
          type: [object, 'null']
          required: [way, revision, by, at, learned]
          properties:
            revision: { type: [string, 'null'], description: 'The last save that the holder recorded in this tenure' }
            handover: { $ref: '#/components/schemas/HandoverReport' }
            way: { type: string, examples: [released, given, takenOver, lost, succeeded, departed, expired, unknown], description: 'departed: the holder left, was removed or got a new key, and `at` is when this daemon learned of it; expired: the holder was away for more than seven days' }
            by: { oneOf: [{ $ref: '#/components/schemas/Holder' }, { type: 'null' }], description: 'given: the recipient; otherwise the member who got the article instead' }
            at: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }] }
            learned: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }] }
        changes:
          description: The signed changes of this tenure, in the order received; only with evidence=true
          type: array
          items:
            type: object
            required: [change, claim, learned, content, signature]
            properties:
              change: { type: string, examples: [claimed, claimedAgain, certified, released] }
              claim: { type: string }
              learned: { $ref: '#/components/schemas/Time' }
              content: { type: string, contentEncoding: base64, description: 'The bytes that the holder signed: a Statement of byline.proto' }
              signature: { type: string, contentEncoding: base64, description: 'The Ed25519 signature of content. The public key is the holder''s member id' }
    Event:
      description: Any event in a stream. A field applies to the events that its description lists, or to all if it lists none.
      type: object
      required: [event, text]
      properties:
        event:
          type: string
          examples: [snapshot, claimed, released, offered, given, asked, missed, answered, yield, blocked, fileHeld, fileStale, fileArrived, fileChanged, fileNote, fileResolved, fileUnreported, fileReported, unprotected, protected, line, taken, orphaned, restored, pending, withdrawn, lost, cloned, forked, revisionForked, overlapped, inviteOverused, unverified, verified, removed, rekeyed, promoted, joined, left, renamed, session, moved, caughtUp, memberHere, memberGone, seen, refreshed, action, overflow]
          description: '`fileUnreported` if no program reports a document that the board has opened, and `fileReported` once one does or the editor claims it; `unprotected` when a folder has been unprotected for a minute, and `protected` when that ends'
        text: { type: string, description: 'A description of the event for this daemon''s editor' }
        editorText: { type: string, description: 'For an event that concerns this editor personally: whole sentences, as in a desktop notification. They name no command, and a machine only if its editor has several' }
        article: { type: string, description: 'The affected article; absent if the event concerns members, several articles or the stream''s client' }
        desk: { type: [string, 'null'], description: 'The desk of the claim that changed' }
        lock: { oneOf: [{ $ref: '#/components/schemas/Lock' }, { type: 'null' }], description: 'The article''s current lock, unless it is free; pending: the claim' }
        by: { oneOf: [{ $ref: '#/components/schemas/Holder' }, { type: 'null' }], description: 'lost: the new holder; given: the previous holder, or null if this member waited and nobody handed the article over; asked, missed, answered: the sender; withdrawn: the claimant; cloned: the member whose key two machines use; forked: the member that signed conflicting entries; revisionForked: the member that saved the other revision; overlapped: the member that also worked on the article; removed, rekeyed, promoted: the admin who made the change, absent if the recovery code was used' }
        member: { $ref: '#/components/schemas/Holder', description: 'removed, rekeyed, promoted, joined, left, renamed: the affected member. Only admins receive `joined`' }
        to: { $ref: '#/components/schemas/Holder', description: 'offered: the recipient' }
        line: { type: array, items: { $ref: '#/components/schemas/Waiter' }, description: 'line: the waiting members, in order' }
        reason: { type: string, examples: [tie, takenOver, away, outvoted, unanswered, expired, continued, unwritten, undone, removed, ended], description: 'lost: how the lock was lost. With `ended`, it had lost to a member who has since left or been removed, and `by` signed that removal. given: `unanswered` if the holder did not answer, and `takenOver` if this member ended its wait with a take-over' }
        why: { type: [string, 'null'], description: 'lost, removed, rekeyed: the reason given by the member who took the article over or removed the member; unverified: the cause and what to do' }
        since: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: 'lost: when the new holder got the article' }
        answer: { type: [string, 'null'], examples: [decline, later, busy, expired], description: 'answered: the holder''s answer, or `expired` if the request timed out. In that case `by` is the current holder, or this member if there is none' }
        message: { type: [string, 'null'], description: 'asked, missed, answered: the sender''s message' }
        seconds: { type: [integer, 'null'], description: 'asked: how long this editor has left to answer; answered with `later`: the time in which the holder expects to finish' }
        notice: { type: [string, 'null'], description: 'lost, answered, missed, given, cloned, removed, rekeyed, promoted: the notice''s id, if there is one. A notice is sent when it occurs, and again at the start of each stream until it is marked as seen. An answer has the id of its request' }
        notices: { type: array, items: { type: string }, description: 'seen: the notices that this editor has seen' }
        at: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: 'lost, answered, missed, given, cloned: when the event was detected, according to this machine''s clock' }
        session: { oneOf: [{ $ref: '#/components/schemas/SessionID' }, { type: 'null' }], description: 'session, moved: the session that the event is for; lost: the first of `sessions`' }
        articles: { type: array, items: { type: string }, description: 'session: the articles that the session holds or waits for' }
        unverified: { type: array, items: { type: string }, description: 'session: those of `articles` that this machine cannot verify at the moment' }
        goesOn: { type: string, examples: [elsewhere, here, nowhere], description: 'moved: where editing continues. elsewhere: in a newer session, until that ends; here: in this session again; nowhere: the editor released the article' }
        sessions: { type: array, items: { $ref: '#/components/schemas/SessionID' }, description: 'lost, yield: the sessions that have or had the article open' }
        hosts: { type: array, items: { type: string }, description: 'cloned: the locations of the two machines, as far as they are known' }
        presence: { type: array, items: { $ref: '#/components/schemas/Presence' }, description: 'snapshot: all members; memberHere, memberGone: the affected member; refreshed: the members whose details changed, such as their activity' }
        locks: { type: array, items: { $ref: '#/components/schemas/Lock' }, description: 'snapshot: all locks; refreshed: the locks whose details changed, such as `seenBy`' }
        daemon: { $ref: '#/components/schemas/DaemonSummary', description: 'snapshot; also refreshed, if the summary changed' }
        action: { $ref: '#/components/schemas/EmittedAction', description: 'action: the emitted action' }
        actions: { type: array, items: { $ref: '#/components/schemas/EmittedAction' }, description: 'snapshot: the actions in the members'' windows, as returned by GET /v1/actions' }
        undoUntil: { $ref: '#/components/schemas/Time', description: 'lost: the deadline for taking the article back' }
        changes: { type: string, examples: [unchanged, saved, possiblyUnsaved, unsaved], description: 'lost: the state of this editor''s text, if a program had reported it' }
        savedBy: { $ref: '#/components/schemas/Holder', description: 'lost: the colleague who has saved the article meanwhile' }
        takenBack: { type: boolean, description: 'lost: true if the previous holder took the article back; otherwise absent' }
        alert: { type: integer, format: int64, description: 'In the lists of `GET /v1/folders`: the alert''s number, for `POST /v1/notices/seen`. Numbers rise, also across restarts, but not by one' }
        keptVersion: { type: boolean, description: 'fileChanged: true if the overwritten text is among this editor''s kept versions; otherwise absent' }
        ifUnanswered: { $ref: '#/components/schemas/AskOutlook' }
        textTime: { $ref: '#/components/schemas/TextTime' }
        saves: { type: array, items: { $ref: '#/components/schemas/Revision' }, description: 'revisionForked: this editor''s save, and then the colleague''s' }
        conflict: { type: boolean, description: 'revisionForked, fileChanged: two texts of a file compete, and `byline conflicts` lists them' }
        gap: { type: boolean, description: 'snapshot: the stream could not resume, because the daemon no longer has the requested event' }
    DaemonSummary:
      description: 'The parts of GET /v1/status that users should see'
      type: object
      required: [name, policy, cutOff, version, instance, warnings]
      properties:
        name: { type: string, description: 'The newsroom''s name' }
        policy: { type: string, examples: [advisory, quorum] }
        cutOff: { type: boolean, description: 'Whether claiming a colleague''s article requires `offline`. Under the policy quorum, this is true only while the daemon receives nothing from any member' }
        connectivity: { $ref: '#/components/schemas/Connectivity' }
        version: { type: string }
        instance: { type: string, description: Identifies this run of the daemon }
        warnings: { type: array, items: { type: string } }
        warningDetails: { type: array, items: { $ref: '#/components/schemas/DaemonWarning' }, description: 'The warnings with their codes' }
        protection: { $ref: '#/components/schemas/Protection' }
        language: { type: string, description: 'The language of every `editorText`, such as de' }
        foldersVersion: { type: integer, description: 'Changes whenever GET /v1/folders does; absent while no folder watcher runs' }
    ActionRequest:
      description: A Flux Standard Action
      type: object
      required: [type]
      properties:
        type: { type: string, minLength: 1, maxLength: 128, pattern: '^(?!byline/)[^\x00-\x1F\x7F-\x9F]+$', description: 'Such as chat/said; at most 128 bytes of UTF-8' }
        payload: { description: 'Any JSON; numbers are passed on exactly as written' }
        error: { type: [boolean, 'null'], description: Whether the payload is an error }
        meta: { type: [object, 'null'], description: 'The application''s own metadata' }
    EmittedAction:
      description: A Flux Standard Action with its author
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
              description: Taken from the entry that the author signed, never from data that the application supplies
              type: object
              required: [id, stamp, by, at, window]
              properties:
                id: { type: string, description: '<stamp>-<member>' }
                stamp: { type: integer, maximum: 9007199254740991, description: 'Actions are ordered by stamp, and then by member. Each author''s stamps increase' }
                by: { $ref: '#/components/schemas/Holder' }
                at: { $ref: '#/components/schemas/Time' }
                window: { type: boolean, description: 'Whether the action was emitted before the client began listening' }
    Error:
      description: A problem document (RFC 9457)
      type: object
      required: [error, status, detail]
      properties:
        error: { type: string, examples: [badRequest, badArticle, unauthorized, forbidden, free, noSession, noEditor, noDesk, noInvite, noRoute, wrongMethod, failed, tooLarge, notJSON, misdirected, limit, internal, unavailable] }
        status: { type: integer, description: The HTTP status }
        detail: { type: string, description: 'The subject of the error, its cause or the exceeded limit, and what to do next' }
        field: { type: string, description: 'The invalid field of the request body, if the error concerns one' }
        cause: { type: string, examples: [notInFolder, notWatched, folderUnavailable, fileMissing, inUseOnShare, outsideFolders, conflictOutsideFolder, notOpenable, cannotOpen, noVersion, severalVersions, nothingToCompare, noConflict, noSuchText, textElsewhere, unsavedWindow, fileChanged, modeNeeded, nameNeeded, hasOtherName, replacesFolder, noPython, otherVersion, notHeld, pending, invalid, failed], description: 'Under /v1/documents and /v1/machine: a more specific code' }
        subject: { type: string, description: 'The article or path that `cause` is about' }
        editorText: { $ref: '#/components/schemas/EditorText' }
