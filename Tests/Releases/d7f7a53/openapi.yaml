openapi: 3.1.0
info:
  title: Byline's local API
  version: 0.1.0
  description: |
    What `bylined` serves on its Unix socket, for its user's own programs, and on loopback TCP, for its user's browsers
    (the board, see `byline board`). Bodies are JSON. An article's id is
    percent-encoded in paths, "/" as %2F; it is brought to normal form C. Every answer that is an error has the shape
    of `Error`. Vocabularies (`state`, `outcome`, `event`, ...) are open: a newer daemon may say other words.
servers:
  - url: http://localhost
    description: $XDG_RUNTIME_DIR/byline/byline.sock, or byline.sock in the home that was named
  - url: http://127.0.0.1:7948
    description: |
      The board, see `board` in the status for its port. A request whose `Host` is not the board's is answered with 421
      (`misdirected`), one of another user of the machine or with an `Origin` that is neither the board's own nor allowed by name with 403 (`forbidden`), as one
      that another site sent (`Sec-Fetch-Site`); one that is neither GET nor HEAD and does not say that it is
      `application/json`, with or without a body, with 415 (`notJSON`); and one of /v1 without a good token with 401
      (`unauthorized`), except for POST /v1/board/token.
security: [{}, { token: [] }]
paths:
  /:
    get:
      summary: The board's page; on loopback only.
      security: []
      responses: { '200': { description: The page, content: { text/html: {} } } }
  /{file}:
    parameters: [{ name: file, in: path, required: true, schema: { type: string }, description: 'Such as board.js, board.css' }]
    get:
      summary: Its scripts and its style; on loopback only.
      security: []
      responses:
        '200': { description: The file, content: { text/javascript: {}, text/css: {} } }
        '404': { $ref: '#/components/responses/Error', description: 'The page has no such file (`noRoute`).' }
  /v1/board/links:
    post:
      summary: A link that lets one browser into the board, once, within five minutes; on the Unix socket only.
      responses:
        '200': { description: The link, content: { application/json: { schema: { type: object, required: [url, expires], properties: { url: { type: string, description: 'http://127.0.0.1:PORT/#code=CODE' }, expires: { $ref: '#/components/schemas/Time' } } } } } }
        '503': { $ref: '#/components/responses/Error', description: 'There is no board (`unavailable`).' }
  /v1/board/token:
    post:
      summary: Redeems a link's code for a token; on loopback only. The token is good until the daemon ends.
      security: []
      requestBody: { required: true, content: { application/json: { schema: { type: object, required: [code], properties: { code: { type: string } } } } } }
      responses:
        '200': { description: The token, content: { application/json: { schema: { type: object, required: [token], properties: { token: { type: string } } } } } }
        '401': { $ref: '#/components/responses/Error', description: 'The code was used, is too old, or none of this daemon''s (`unauthorized`).' }
  /v1/status:
    get:
      summary: How the daemon is doing.
      responses:
        '200': { description: The status, content: { application/json: { schema: { $ref: '#/components/schemas/Status' } } } }
  /v1/presence:
    get:
      summary: Every member, this one included; with `desk`, who edits an article of it, and which.
      parameters: [{ $ref: '#/components/parameters/desk' }]
      responses:
        '200': { description: The members, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Presence' } } } } }
  /v1/locks:
    get:
      summary: Every article that someone holds, or waits for (state `pending`).
      parameters: [{ $ref: '#/components/parameters/desk' }]
      responses:
        '200': { description: The locks, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Lock' } } } } }
  /v1/locks/{article}:
    parameters: [{ $ref: '#/components/parameters/article' }]
    get:
      summary: One article's lock, else the first claim that waits for it.
      responses:
        '200': { description: The lock, content: { application/json: { schema: { $ref: '#/components/schemas/Lock' } } } }
        '404': { $ref: '#/components/responses/Error', description: 'The article is free (`free`).' }
  /v1/locks/{article}/claim:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Claims an article that is free or orphaned. What this member holds already stays its own; it becomes the named session's.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/ClaimRequest' } } } }
      responses:
        '200': { $ref: '#/components/responses/LockAnswer', description: '`held`' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`pending`: the claim waits for the acks of a majority (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: the lock or claim of somebody else is in the way' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine keeps as many claims as it may (`limit`).' }
  /v1/locks/{article}/release:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Gives up a lock of this member, or a pending claim of it; says what was saved last.
      requestBody: { content: { application/json: { schema: { type: object, properties: { revision: { type: string, description: 'What was saved last, as the CMS names it; at most 128 bytes. Whoever claims next is told' } } } } } }
      responses:
        '200': { $ref: '#/components/responses/LockAnswer', description: '`released`' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: somebody else holds it; `free`: nobody does' }
  /v1/locks/{article}/take:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Takes an article over from whoever holds it, who is told.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/TakeRequest' } } } }
      responses:
        '200': { $ref: '#/components/responses/LockAnswer', description: '`held`' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`pending` (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`, for the reason that `refusal` names: `needsConfirmation`, the holder is here and did something in the last two minutes; `agentMustForce`, a program asks for what a person holds; `cutOff`, this machine is' }
  /v1/locks/{article}/wait:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Claims the article, else takes a place in the line for it, or keeps the one that this member has.
      description: |
        Whose turn it is gets the article without asking again: `claimed` tells of it. The line is ordered by when its
        members asked, and the waiting ends with the named session.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/WaitRequest' } } } }
      responses:
        '200': { $ref: '#/components/responses/LockAnswer', description: '`held`' }
        '202': { $ref: '#/components/responses/LockAnswer', description: '`waiting`, or `pending` (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: this member holds it already' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine waits for as many articles as it may (`limit`).' }
  /v1/locks/{article}/unwait:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Leaves the line for an article.
      responses:
        '200': { $ref: '#/components/responses/LockAnswer', description: '`left`' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: this member is not in line' }
  /v1/locks/{article}/give:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Hands an article over to another member; nobody else can get it in between.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/GiveRequest' } } } }
      responses:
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
        at all since it was asked gives the article when the time is over; one who did something keeps it (`busy`).
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/AskRequest' } } } }
      responses:
        '202': { $ref: '#/components/responses/LockAnswer', description: '`asked`, or `pending`: this member''s own claim waits for acks (policy quorum)' }
        '404': { $ref: '#/components/responses/Error', description: 'The session is not open (`noSession`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`free`: nobody holds it; `refused`: this member holds it, or the holder cannot be asked' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine waits for as many articles as it may (`limit`).' }
  /v1/locks/{article}/answer:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Answers whoever asks for an article that this member holds.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/AnswerRequest' } } } }
      responses:
        '200': { $ref: '#/components/responses/LockAnswer', description: '`answered`; `given` when the answer was `give`' }
        '400': { $ref: '#/components/responses/Error', description: 'It is none of the three answers, or has no good time (`badRequest`).' }
        '404': { $ref: '#/components/responses/Error', description: 'There is no such member (`noEditor`).' }
        '409': { $ref: '#/components/responses/LockAnswer', description: '`refused`: nobody asks, or several do and none was named, or somebody else holds it; `free`: nobody holds it' }
        '429': { $ref: '#/components/responses/Error', description: 'This machine gave as many answers as it may keep (`limit`).' }
  /v1/locks/{article}/check:
    parameters: [{ $ref: '#/components/parameters/article' }]
    post:
      summary: Whether the article may be saved under a token. Only 200 permits it; see Fencing.md.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/CheckRequest' } } } }
      responses:
        '200': { $ref: '#/components/responses/CheckAnswer', description: '`current`' }
        '409': { $ref: '#/components/responses/CheckAnswer', description: '`stale`, `staleCopy`, `orphaned`, `free` or `pending`' }
        '503': { $ref: '#/components/responses/CheckAnswer', description: '`unverified`: this machine cannot tell now' }
  /v1/history:
    get:
      summary: Who had which article, when, and how that ended, the newest last; as far as this daemon's journal tells.
      parameters:
        - { name: article, in: query, schema: { type: string }, description: Of one article only }
        - { name: editor, in: query, schema: { type: string }, description: 'Of one editor only: the name, or the member''s key' }
        - { name: desk, in: query, schema: { type: string }, description: Of one desk only }
        - { name: at, in: query, schema: { $ref: '#/components/schemas/Time' }, description: What was held at this time }
        - { name: since, in: query, schema: { $ref: '#/components/schemas/Time' }, description: What was held at this time or later }
        - { name: evidence, in: query, schema: { type: boolean, default: false }, description: Whether each tenure comes with its signed changes }
      responses:
        '200': { description: The tenures, content: { application/json: { schema: { $ref: '#/components/schemas/History' } } } }
        '404': { $ref: '#/components/responses/Error', description: 'Nobody of that name is known (`noEditor`), or no such desk (`noDesk`).' }
        '503': { $ref: '#/components/responses/Error', description: 'The journal could not be opened (`unavailable`).' }
  /v1/members:
    get:
      summary: The roster.
      responses:
        '200': { description: The members, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Member' } } } } }
  /v1/sessions:
    post:
      summary: Opens a session, or one more connection of the session that is named, for as long as the answer is read.
      description: |
        Claims may name the session. Ten seconds after its last connection closed they are released; the same time is given
        after a restart of the daemon. The first event is `session`; `lost` and `moved` follow, of this session's articles.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/SessionRequest' } } } }
      responses:
        '200': { $ref: '#/components/responses/Events', description: An endless stream }
        '429': { $ref: '#/components/responses/Error', description: 'Too many streams or sessions (`limit`).' }
  /v1/sessions/{session}:
    parameters:
      - { name: session, in: path, required: true, schema: { $ref: '#/components/schemas/SessionID' } }
    delete:
      summary: Ends a session with all its connections, and releases what it claimed.
      responses:
        '200': { description: What was released, content: { application/json: { schema: { type: object, required: [released], properties: { released: { type: array, items: { type: string } } } } } } }
        '404': { $ref: '#/components/responses/Error', description: 'It is not open, nor closed for less than ten seconds (`noSession`).' }
  /v1/sessions/{session}/activity:
    parameters:
      - { name: session, in: path, required: true, schema: { $ref: '#/components/schemas/SessionID' } }
    post:
      summary: Tells what the session's person does; to be told again whenever it changes, and at least every minute while it is active.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Activity' } } } }
      responses:
        '200': { description: What was taken in, content: { application/json: { schema: { $ref: '#/components/schemas/Activity' } } } }
        '404': { $ref: '#/components/responses/Error', description: 'It is not open (`noSession`).' }
  /v1/devices:
    get:
      summary: The other machines that are the same editor's, by the word of this one, of the other, or of both.
      responses:
        '200': { description: The machines, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Device' } } } } }
    post:
      summary: Says of another machine that it is the same editor's, too. It counts once both have said so; then a claim on the one goes on on the other.
      requestBody: { content: { application/json: { schema: { type: object, required: [member], properties: { member: { type: string, description: 'The other member''s key, 64 hexadecimal digits' }, own: { type: boolean, default: true, description: Or false to take it back } } } } } }
      responses:
        '200': { description: All of them, content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Device' } } } } }
        '403': { $ref: '#/components/responses/Error', description: 'It is no other member (`forbidden`).' }
        '429': { $ref: '#/components/responses/Error', description: 'There are eight already (`limit`).' }
  /v1/notices:
    get:
      summary: What this member lost or was answered and its editor has not seen, the oldest first. It outlasts restarts.
      responses:
        '200': { description: 'Events, `lost` and `answered`', content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Event' } } } } }
  /v1/notices/seen:
    post:
      summary: The editor has seen these notices; they are not shown again. What a program shows to nobody is not seen.
      requestBody: { content: { application/json: { schema: { type: object, required: [notices], properties: { notices: { type: array, items: { type: string } } } } } } }
      responses:
        '200': { description: Those that nobody had seen before, content: { application/json: { schema: { type: object, required: [seen], properties: { seen: { type: array, items: { type: string } } } } } } }
        '400': { $ref: '#/components/responses/Error', description: 'It is no notice''s id (`badRequest`).' }
  /v1/invites:
    post:
      summary: A code for one more member; admins only.
      requestBody: { content: { application/json: { schema: { type: object, properties: { expiresSeconds: { type: integer, minimum: 1, maximum: 31536000, default: 604800 } } } } } }
      responses:
        '200': { description: The code, content: { application/json: { schema: { type: object, required: [code, expires], properties: { code: { type: string }, expires: { $ref: '#/components/schemas/Time' } } } } } }
        '403': { $ref: '#/components/responses/Error', description: 'This member is no admin (`forbidden`).' }
  /v1/events:
    get:
      summary: A `snapshot`, losses and answers that nobody has seen, questions that wait for this editor's answer (`asked`), then whatever happens. With `desk`, of locks only those of that desk, and every loss.
      parameters: [{ $ref: '#/components/parameters/desk' }]
      responses:
        '200': { $ref: '#/components/responses/Events', description: An endless stream }
        '429': { $ref: '#/components/responses/Error', description: 'Too many streams (`limit`).' }
components:
  securitySchemes:
    token: { type: http, scheme: bearer, description: Wanted on loopback; see POST /v1/board/token }
  parameters:
    desk: { name: desk, in: query, description: 'Of this desk only; percent-encoded', schema: { type: string } }
    article: { name: article, in: path, required: true, description: 'Percent-encoded, 1 to 256 bytes when decoded', schema: { type: string } }
  responses:
    LockAnswer: { description: What became of it, content: { application/json: { schema: { $ref: '#/components/schemas/LockAnswer' } } } }
    CheckAnswer: { description: What is known of the token, content: { application/json: { schema: { $ref: '#/components/schemas/CheckAnswer' } } } }
    Events:
      description: Server-Sent Events; `event` and `data.event` are one word, `id` counts
      content: { text/event-stream: { schema: { $ref: '#/components/schemas/Event' } } }
    Error: { description: What is wrong and what to do next, content: { application/json: { schema: { $ref: '#/components/schemas/Error' } } } }
  schemas:
    Time: { type: string, format: date-time, description: 'RFC 3339 in UTC with milliseconds, for people to read' }
    SessionID: { type: string, pattern: '^[0-9a-f]{32}$' }
    Activity:
      type: object
      required: [state]
      properties:
        state: { type: string, enum: [active, idle], description: 'active: somebody did something just now; idle: nobody is there' }
        viewing: { type: array, maxItems: 8, items: { type: string }, description: 'The articles on the screen, held or not' }
    Device:
      type: object
      required: [holder, state]
      properties:
        holder: { $ref: '#/components/schemas/Holder' }
        state: { type: string, examples: [own, waiting, offered], description: 'own: both say so; waiting: only this machine does; offered: only the other' }
    Kind: { type: string, examples: [person, agent], description: 'agent: a program that works by itself' }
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
      required: [article, desk, title, state, holder, term, token, claim, since, note, established, seenBy, missing, reason, activity, lastActive, lastRevision, line]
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
        lastRevision: { oneOf: [{ $ref: '#/components/schemas/Revision' }, { type: 'null' }], description: 'What was last saved of it, as far as its releases say' }
        seenBy: { type: object, required: [count, of], properties: { count: { type: integer }, of: { type: integer } } }
        missing:
          description: Of an own pending claim, how many acks it lacks, and who has not given one
          oneOf:
            - type: 'null'
            - type: object
              required: [count, members]
              properties: { count: { type: integer }, members: { type: array, items: { $ref: '#/components/schemas/Holder' } } }
        line: { type: array, items: { $ref: '#/components/schemas/Waiter' }, description: Who waits for it, the first first; empty for a pending claim }
    Waiter:
      type: object
      required: [who, note, asks]
      properties:
        who: { $ref: '#/components/schemas/Holder' }
        note: { type: [string, 'null'] }
        asks: { type: boolean, description: Whether it asks the holder for it and has no answer yet }
    WaitRequest:
      type: object
      properties:
        desk: { type: string, description: 'At most 64 bytes; for the claim' }
        title: { type: string, description: 'At most 256 bytes; for the claim' }
        note: { type: string, description: 'At most 256 bytes; shown in line, and with the claim' }
        session: { $ref: '#/components/schemas/SessionID' }
        lasting: { type: boolean, default: false, description: Whether the claim stays when that session ends }
        agent: { type: string, description: 'The program that asks by itself; default is the session''s' }
    GiveRequest:
      type: object
      required: [to]
      properties: { to: { type: string, description: 'An editor''s name, a device''s, or a member''s key' } }
    AskRequest:
      type: object
      properties:
        message: { type: string, description: At most 256 bytes }
        seconds: { type: integer, minimum: 1, maximum: 86400, default: 120, description: How long the holder may take }
        session: { $ref: '#/components/schemas/SessionID' }
    AnswerRequest:
      type: object
      required: [answer]
      properties:
        answer: { type: string, enum: [give, decline, later] }
        to: { type: string, description: 'An editor''s name, a device''s, or a member''s key; needed when several ask' }
        seconds: { type: integer, minimum: 1, maximum: 86400, description: 'later: in how many' }
        message: { type: string, description: At most 256 bytes }
    ClaimRequest:
      type: object
      properties:
        desk: { type: string, description: At most 64 bytes }
        title: { type: string, description: At most 256 bytes }
        note: { type: string, description: At most 256 bytes }
        offline: { type: boolean, default: false, description: Claim an orphan although this machine is cut off }
        session: { $ref: '#/components/schemas/SessionID' }
        agent: { type: string, description: 'The program that asks by itself, at most 64 bytes; default is the session''s' }
        revision: { type: string, description: The revision of the asker's copy; it is warned if another was saved last }
    TakeRequest:
      type: object
      properties:
        note: { type: string }
        reason: { type: string, description: 'Why, for whoever has it; at most 256 bytes' }
        confirmed: { type: boolean, default: false, description: 'Whether somebody was asked, because the holder may be at work' }
        force: { type: boolean, default: false, description: Whether a program takes it from a person all the same }
        agent: { type: string, description: 'The program that asks by itself; default is the session''s' }
        revision: { type: string, description: The revision of the asker's copy }
        offline: { type: boolean, default: false, description: Take over although this machine is cut off }
        session: { $ref: '#/components/schemas/SessionID' }
    SessionRequest:
      type: object
      properties:
        session: { $ref: '#/components/schemas/SessionID' }
        agent: { type: string, description: The program that works in it by itself; left out where a person uses it }
    CheckRequest:
      type: object
      properties: { revision: { type: string, description: What the text to be saved was made from }, token: { type: integer, minimum: 0, maximum: 9007199254740991, description: Default is whatever this member holds it with } }
    LockAnswer:
      type: object
      required: [outcome, lock]
      properties:
        outcome: { type: string, examples: [held, pending, waiting, asked, refused, released, given, answered, left, free] }
        lock: { oneOf: [{ $ref: '#/components/schemas/Lock' }, { type: 'null' }] }
        message: { type: string }
        place: { type: integer, minimum: 1, description: 'waiting: the place in line' }
        next: { $ref: '#/components/schemas/Holder', description: 'released, given: who gets it; answered: who asked; refused: for whom it is kept' }
        refusal: { type: string, examples: [heldByOther, pendingOther, cutOff, needsConfirmation, agentMustForce], description: Why it was refused }
        warning: { type: string, description: 'held, pending: another revision was saved last than the asker''s' }
        question: { type: string, description: 'asked: the question''s id; the notice of its answer has the same' }
    CheckAnswer:
      type: object
      required: [outcome, lock]
      properties:
        outcome: { type: string, examples: [current, stale, staleCopy, orphaned, free, pending, unverified] }
        lock: { oneOf: [{ $ref: '#/components/schemas/Lock' }, { type: 'null' }] }
        message: { type: string }
    Presence:
      type: object
      required: [member, editor, device, state, self, editing, lastHeard, kind, activity, lastActive, viewing, agents]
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
    Member:
      type: object
      required: [member, editor, device, role, self, kind]
      properties:
        kind: { $ref: '#/components/schemas/Kind' }
        member: { type: string }
        editor: { type: string }
        device: { type: string }
        role: { type: string, examples: [editor, admin] }
        self: { type: boolean }
        joined: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }] }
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
        cutOff: { type: boolean }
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
    History:
      type: object
      required: [tenures, cut, begins]
      properties:
        tenures: { type: array, items: { $ref: '#/components/schemas/PastTenure' }, description: 'By their beginnings; at most 1,000, the newest' }
        cut: { type: boolean, description: Whether older ones were left out }
        begins: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: When the oldest change in the journal was learned of }
    PastTenure:
      type: object
      required: [article, desk, title, note, holder, claim, token, since, learned, end]
      properties:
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
          oneOf:
            - type: 'null'
            - type: object
              required: [way, by, at, learned, revision]
              properties:
                revision: { type: [string, 'null'], description: 'What was saved last, if its release said so' }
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
      type: object
      required: [event]
      properties:
        event:
          type: string
          examples: [snapshot, claimed, released, offered, given, asked, answered, line, taken, orphaned, restored, pending, withdrawn, lost, unverified, verified, session, moved, memberHere, memberGone, overflow]
        presence: { description: 'snapshot: all members; memberHere, memberGone: one' }
        locks: { type: array, items: { $ref: '#/components/schemas/Lock' }, description: 'snapshot' }
        article: { type: string }
        desk: { type: [string, 'null'], description: 'The desk of the claim that changed; not in lost, session and moved' }
        articles: { type: array, items: { type: string }, description: 'session: what it still holds or waits for' }
        lock: { oneOf: [{ $ref: '#/components/schemas/Lock' }, { type: 'null' }], description: 'The article''s lock now; pending: the claim' }
        by: { oneOf: [{ $ref: '#/components/schemas/Holder' }, { type: 'null' }], description: 'lost: who has it; withdrawn, given: who gave it up, for given null where this member waited and nobody did; asked, answered: who speaks' }
        to: { $ref: '#/components/schemas/Holder', description: 'offered: to whom' }
        line: { type: array, items: { $ref: '#/components/schemas/Waiter' }, description: 'line: who waits now, the first first' }
        message: { type: [string, 'null'], description: 'asked, answered: a word to the other' }
        seconds: { type: [integer, 'null'], description: 'asked: how long this editor may still take; answered, `later`: in how many' }
        answer: { type: [string, 'null'], examples: [decline, later, busy], description: 'answered: what the holder says; asked: null' }
        reason: { type: string, examples: [tie, takenOver, away, outvoted, unanswered, expired, continued], description: 'lost' }
        notice: { type: [string, 'null'], description: 'lost, answered: the notice''s id; it is told as it happens, and again at the beginning of a stream until it was seen. Of an answer it is its question''s' }
        at: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: 'lost, answered: when it was noticed, by this machine''s clock' }
        since: { oneOf: [{ $ref: '#/components/schemas/Time' }, { type: 'null' }], description: 'lost: when the other got it' }
        why: { type: [string, 'null'], description: 'lost: why, in the words of whoever took it over' }
        session: { oneOf: [{ $ref: '#/components/schemas/SessionID' }, { type: 'null' }], description: 'session, moved, lost: whose it was' }
    Error:
      type: object
      required: [error, message]
      properties:
        error: { type: string, examples: [badRequest, badArticle, unauthorized, forbidden, free, noSession, noEditor, noDesk, noRoute, wrongMethod, tooLarge, notJSON, misdirected, limit, internal, unavailable] }
        message: { type: string, description: 'The thing, the cause or limit, and what to do next' }
