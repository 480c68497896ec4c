/**
 * A table of the errors of common protocols and client libraries, which says whether each error means that a service is
 * down. `symptoms.ts` matches errors against it, for `outlastOutages`.
 *
 * To add a client, record its errors in `test/features/service-outages/corpus`, and add the rows that the failing test
 * asks for. Prefer matching a code to matching a text.
 */

/**
 * Describes an error by regular expressions for its fields, all of which must match. Two field names are special:
 * `code` stands for any name, code or status of the error, and `class` for the name of its class.
 */
export type Pattern = Readonly<Record<string, RegExp>>

/**
 * The known errors of one protocol or client library, ordered from the strongest evidence of an outage to the weakest.
 */
export interface Protocol {
  /** Errors that show that the service did not accept the call at all. */
  readonly down?: readonly Pattern[]
  /** Errors that either an outage or a bad message may cause. */
  readonly unclear?: readonly Pattern[]
  /**
   * Errors with which the service has throttled the call, such as HTTP 429. They may be an outage or a bad message,
   * like `unclear`, but the call has had no effect.
   */
  readonly later?: readonly Pattern[]
  /**
   * Errors with which a server rejects this particular call, such as HTTP 400. Their text may quote the payload, so it
   * is not searched for signs of an outage.
   */
  readonly rejected?: readonly Pattern[]
  /**
   * Error texts that show that the service is down. They are for clients whose errors have no code, and for wrappers
   * that keep only the text.
   */
  readonly downTexts?: readonly RegExp[]
  readonly unclearTexts?: readonly RegExp[]
  /**
   * Error texts that may indicate an outage, but count only if the error has lost its `cause`. Otherwise that cause
   * decides.
   */
  readonly bareTexts?: readonly RegExp[]
}

export const PROTOCOLS: Readonly<Record<string, Protocol>> = {
  // An unavailable Millrace store is classed as `unclear` instead of `down`, because the call may have had its effect:
  // the store may have saved a message without answering.
  Millrace: { down: [{ code: /^ERR_MILLRACE_OUTAGE$/ }], unclear: [{ code: /^ERR_MILLRACE_BACKEND_UNAVAILABLE$/ }] },
  sockets: {
    down: [{ syscall: /^connect$/ }, { code: /^(ECONNREFUSED|E(HOST|NET)UNREACH|UND_ERR_CONNECT_TIMEOUT)$/ }],
    unclear: [{ code: /^(ECONN(RESET|ABORTED)|EPIPE|UND_ERR_SOCKET)$/ }],
    downTexts: [/\bconnect E(CONNREFUSED|(HOST|NET)UNREACH|TIMEDOUT)\b/],
    unclearTexts: [
      /\b(ECONNRESET|UND_ERR_SOCKET)\b|socket (hang up|closed)|other side closed/i,
      /connection (terminated|is closed|error)|stream has been aborted/i,
    ],
  },
  timeouts: {
    // Abort errors count too, because much code implements timeouts with an `AbortController`.
    unclear: [
      { code: /^(ETIMEDOUT|\w*Timeout(Error)?|AbortError|ERR_CANCELED)$/ },
      { class: /^(APIConnection)?TimeoutError$/ },
    ],
    unclearTexts: [/timed out|(read|socket|due to) timeout|timeout (exceeded|expired)/i],
  },
  DNS: {
    down: [{ code: /^(ENOTFOUND|EAI_AGAIN)$/ }],
    downTexts: [/\bgetaddrinfo (ENOTFOUND|EAI_AGAIN)\b/],
  },
  TLS: {
    // These are classed as `unclear` instead of `down`. The error names no host, and the payload may have chosen a
    // server with a bad certificate.
    unclear: [{ code: /^CERT_(HAS_EXPIRED|NOT_YET_VALID)$/ }],
    unclearTexts: [/certificate has expired/],
  },
  HTTP: {
    down: [{ code: /^503$/ }],
    unclear: [
      { code: /^(408|5\d\d)$/ },
      // The body was shorter than its `Content-Length`.
      { code: /^(UND_ERR_RES|ERR_HTTP)_CONTENT_LENGTH_MISMATCH$/ },
    ],
    later: [
      { code: /^429$/ },
      // AWS throttles with status 400, GitHub with 403, and Slack's client drops the status 429.
      { code: /Throttl(ed|ing)|ThroughputExceeded|_rate_limited_error$/ },
      { code: /^403$/, message: /rate limit/ },
    ],
    rejected: [{ code: /^4\d\d$/ }],
    downTexts: [/^curl: \([67]\) /m],
    unclearTexts: [
      /service unavailable|bad gateway|gateway time-?out|internal server error|too many requests/i,
      // The error page of a proxy. Stripe's client drops the status of such a page.
      /<title>5\d\d |^Invalid JSON received from the Stripe API/,
      // Code that uses `fetch` often puts the status into its own error message.
      /\b(HTTP|status)[^\d/]{0,10}(408|429|5\d\d)\b/i,
      /^curl: \((52\)|56\)|22\) \D+(408|429|5\d\d))/m,
    ],
    // `fetch` uses this same text for a dead server, a redirect loop and a bad certificate.
    bareTexts: [/(^|: )fetch failed\.?$|TypeError: fetch failed(?![,:])/],
  },
  'HTTP/2': {
    // `fetch` uses HTTP/2 with servers that prefer it. Such a server resets one stream instead of dropping the
    // connection.
    unclear: [
      { code: /^ERR_HTTP2_STREAM_ERROR$/, message: /NGHTTP2_(?!PROTOCOL_ERROR)/ },
      { code: /^ERR_HTTP2_(SESSION_ERROR|(GOAWAY|INVALID)_SESSION)$/ },
      // Check the text too, because `fetch` uses the same code for a forbidden or oversized header.
      { code: /^UND_ERR_INFO$/, message: /^HTTP\/2: "?(stream|GOAWAY|PING)/ },
    ],
    // The answer to a malformed request.
    rejected: [{ code: /^ERR_HTTP2_STREAM_ERROR$/, message: /NGHTTP2_PROTOCOL_ERROR/ }],
    unclearTexts: [
      /\bNGHTTP2_(INTERNAL_ERROR|REFUSED_STREAM|ENHANCE_YOUR_CALM|CANCEL)\b|\bERR_HTTP2_SESSION_ERROR\b/,
      /\bHTTP\/2:? stream (closed|half-closed|has been early terminated)/,
    ],
  },
  gRPC: {
    // Only these texts of the code UNAVAILABLE show that the service is down. That code is also used when a connection
    // drops during a call, and the payload may then have crashed the server.
    down: [{ message: /^14 UNAVAILABLE: (No connection established|Name resolution failed|no healthy upstream)/ }],
    unclear: [{ message: /^(4 DEADLINE_EXCEEDED|13 INTERNAL|14 UNAVAILABLE):/ }],
    later: [{ message: /^8 RESOURCE_EXHAUSTED:/ }],
    rejected: [
      { message: /^(3 INVALID_ARGUMENT|5 NOT_FOUND|6 ALREADY_EXISTS|9 FAILED_PRECONDITION|11 OUT_OF_RANGE):/ },
    ],
  },
  SMTP: {
    // Unlike in HTTP, a 4xx means "try later", and a 5xx is final.
    down: [{ responseCode: /^421$/ }],
    unclear: [{ responseCode: /^45\d$/ }, { code: /^ECONNECTION$/ }],
    rejected: [{ responseCode: /^5\d\d$/, command: /./ }],
  },
  PostgreSQL: {
    // The server is stopping, is starting, or has too many clients. Or PostgREST or postgres.js cannot reach it.
    down: [{ code: /^(57P0[13]|53300|PGRST00[012]|CONNECT_TIMEOUT)$/ }],
    unclear: [
      // The server has crashed, has timed out, is read-only, or lacks disk space or memory.
      { code: /^(57P02|57014|55P03|25006|53[12]00|CONNECTION_CLOSED)$/ },
      // PgBouncer gives all its errors the code 08P01. PostgreSQL uses that code too, for a query with too many values,
      // which is no outage. Only PostgreSQL's own errors have a `routine`, so match only errors without one.
      { code: /^08\w{3}$/, routine: /^$/ },
    ],
    // An error with a `routine` comes from PostgreSQL itself. ORMs drop that field, so also match the codes for a bad
    // value or a violated constraint.
    rejected: [{ routine: /./ }, { code: /^2[23][\dP]\d\w$/ }],
  },
  MySQL: {
    down: [{ code: /^ER_(CON_COUNT_ERROR|TOO_MANY_USER_CONNECTIONS|SERVER_SHUTDOWN)$/ }],
    // The first code is the answer of a read-only server.
    unclear: [{ code: /^(ER_OPTION_PREVENTS_STATEMENT|ER_LOCK_WAIT_TIMEOUT|PROTOCOL_CONNECTION_LOST)$/ }],
    rejected: [{ sqlState: /^(2[23]|42)/ }],
  },
  ClickHouse: {
    // The client drops the HTTP status. `type` is the name of the server's error code.
    down: [
      { type: /^(TOO_MANY_SIMULTANEOUS_QUERIES|SERVER_OVERLOADED)$/ },
      // Check the text too. An insert into too many partitions has the same type, but is no outage: it succeeds in
      // smaller batches.
      { type: /^TOO_MANY_PARTS$/, message: /^Too many (inactive )?parts / },
    ],
    unclear: [
      { type: /^(MEMORY_LIMIT_EXCEEDED|NOT_ENOUGH_SPACE|CANNOT_SCHEDULE_TASK|TIMEOUT_EXCEEDED|SOCKET_TIMEOUT)$/ },
      // The server has lost its Keeper, its replicas or its shards.
      { type: /^(TABLE_IS_READ_ONLY|KEEPER_EXCEPTION|NO_ZOOKEEPER|TOO_FEW_LIVE_REPLICAS|UNKNOWN_STATUS_OF_INSERT)$/ },
      { type: /^(NETWORK_ERROR|NO_FREE_CONNECTION|ALL_CONNECTION_TRIES_FAILED)$/ },
    ],
    rejected: [{ type: /^(CANNOT_PARSE_\w+|INCORRECT_DATA|TYPE_MISMATCH|VIOLATED_CONSTRAINT)$/ }],
    unclearTexts: [/^Timeout error\.$/],
  },
  MongoDB: {
    unclear: [
      { code: /^Mongo(Network|ServerSelection)Error$/ },
      { code: /^(RetryableWriteError|NotWritablePrimary|InterruptedAtShutdown|MaxTimeMSExpired)$/ },
    ],
    // A duplicate key, or a document that fails its validator.
    rejected: [{ name: /^Mongo/, code: /^(11000|121)$/ }],
  },
  Redis: {
    // The first word of a reply is its code.
    down: [{ message: /^(LOADING|CLUSTERDOWN|MASTERDOWN) / }, { code: /^MaxRetriesPerRequestError$/ }],
    unclear: [{ message: /^(OOM|READONLY|BUSY|MISCONF|NOREPLICAS|TRYAGAIN|ERR max number of clients) / }],
    rejected: [{ code: /^ReplyError$/ }, { class: /^SimpleError$/ }],
    downTexts: [
      /^(Stream isn't writeable|The client is offline)/,
      /^(Cluster isn't ready|All sentinels are unreachable|None of startup nodes)/,
    ],
    unclearTexts: [/^The client is closed/],
  },
  AMQP: {
    // A bad message also closes its channel, so count only a channel that has lost its socket.
    unclear: [{ stackAtStateChange: /^Stack capture: Socket error/ }],
    unclearTexts: [/^message nacked$/],
  },
  Prisma: {
    // Prisma cannot reach its database, or that database has too many clients.
    down: [{ code: /^(P1001|P2037)$/ }],
    // A connection, a query or the pool has timed out, or the server has closed the connection.
    unclear: [{ code: /^(P100[28]|P2024|P1017)$/ }],
    rejected: [{ code: /^PrismaClientValidationError$/ }],
  },
}
