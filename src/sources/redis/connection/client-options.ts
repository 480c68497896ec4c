/**
 * The ioredis options that the backend enforces on every client that it creates, whatever options the user has passed.
 * `target.ts` applies them.
 *
 * The user's options still decide where the server is and how to log in. The overrides ensure that no other option
 * changes the format of replies, resends a command, or leaves a timer running.
 */

/** The timeouts of one attempt to connect. `Connection` raises them after a timeout, for slow networks. */
export interface Timeouts {
  /** The timeout of the whole attempt. */
  readonly connectMs: number
  /** The timeout of one query to a sentinel or a cluster node. After it, the client asks the next sentinel or node. */
  readonly askMs: number
}

/**
 * Matches the errors of a server that is or has become a replica. A new connection, through DNS or Sentinel, may reach
 * the master.
 */
const IS_REPLICA = /\b(READONLY|MASTERDOWN|REDIRECT)\b/

/** The overrides for a client of a single server. */
export function serverOptions({ connectMs, askMs }: Timeouts) {
  return {
    // A client never reconnects or resends. The engine retries failed requests with their idempotency tokens, and that
    // retry creates a new client.
    lazyConnect: false,
    retryStrategy: null,
    sentinelRetryStrategy: null,
    reconnectOnError: (error: Error) => IS_REPLICA.test(error.message),
    enableOfflineQueue: false,
    enableAutoPipelining: false,
    noDelay: true,

    // Replies must always have the same format, and come from the master. The backend adds the key prefix itself,
    // because ioredis would not add it to channel names.
    keyPrefix: '',
    protocol: 2,
    replyMapping: 'legacy',
    stringNumbers: false,
    monitor: false,
    readOnly: false,
    role: 'master',
    scripts: undefined,
    himportFieldsets: undefined,
    showFriendlyErrorStack: false,

    // The ready check and the client info send commands that a server may reject. ioredis would then give up, or print
    // a warning.
    enableReadyCheck: false,
    disableClientInfo: true,
    // `sentinels.ts` detects a failover earlier than ioredis, and its sockets do not keep the process alive.
    failoverDetector: false,

    // `silence.ts` implements the timeout for replies.
    commandTimeout: undefined,
    socketTimeout: undefined,
    blockingTimeout: undefined,
    connectTimeout: connectMs,
    sentinelCommandTimeout: askMs,
    // How long a closing connection may wait for the server.
    disconnectTimeout: 200,
  }
}

/** The overrides for a `Cluster` client. `redisOptions` are the caller's options for the individual nodes. */
export function clusterOptions(timeouts: Timeouts, redisOptions: object | undefined) {
  return {
    lazyConnect: false,
    clusterRetryStrategy: null,
    clusterNodeRetryStrategy: null,
    // Let a command wait while its node connects. If that attempt fails, the command fails too, because no client
    // reconnects.
    enableOfflineQueue: true,
    enableAutoPipelining: false,

    // Follow redirections when a hash slot moves, but never resend a command after a lost connection.
    maxRedirections: 16,
    retryDelayOnMoved: 0,
    retryDelayOnTryAgain: 100,
    retryDelayOnFailover: 0,
    retryDelayOnClusterDown: 0,

    keyPrefix: '',
    scaleReads: 'master',
    scripts: undefined,
    himportFieldsets: undefined,
    showFriendlyErrorStack: false,

    // The ready check sometimes fails while a node is still connecting. If the cluster is down, the commands fail
    // anyway.
    enableReadyCheck: false,
    // Slot refreshes and sharded subscribers use timers and sockets that would keep the process alive.
    slotsRefreshInterval: undefined,
    shardedSubscribers: false,
    slotsRefreshTimeout: timeouts.askMs,
    redisOptions: { ...redisOptions, ...serverOptions(timeouts) },
  }
}
