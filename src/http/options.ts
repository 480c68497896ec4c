/**
 * The public types of the HTTP server. They name no type of hono or of Node, so a program compiles without them.
 */
import type { Queue } from '../queue.ts'
import type { Topic } from '../topic.ts'

/** A `Queue` or a `Topic`, whatever the type of its payloads. */
export type Served = Pick<Queue, 'name' | 'stats'> | Pick<Topic, 'name' | 'groups'>

/** The last part of a path: `/queues/orders/push`, or `/queues/orders/batch/push`. The last five are read-only. */
export type HttpAction =
  | 'push'
  | 'receive'
  | 'stream'
  | 'ack'
  | 'fail'
  | 'release'
  | 'extend'
  | 'stats'
  | 'peek'
  | 'dead-letters'
  | 'explain'
  | 'outcome'

/** What a client wants to do. */
export interface HttpAccess {
  /**
   * The method, the URL and the headers. It has no body, because the server reads none before you allow it. If the client
   * has sent no `Authorization` header, `?access_token=KEY` shows as `Authorization: Bearer KEY`.
   */
  readonly request: Request
  /** The decoded name from the path. There may be no such queue or topic. */
  readonly queue: string
  readonly action: HttpAction
  /** The group of a topic, from the query. `receive` and `stream` create a new group only if the topic is `ephemeral`. */
  readonly group: string | undefined
}

export interface HttpOptions {
  /**
   * The queues and topics to serve: a list, or a function that finds one by its name. The server calls the function for
   * each request and never closes what it returns. So return the same object for the same name. It never gets a name
   * that Millrace reserves, such as `@topic/news/mail`.
   */
  readonly queues: readonly Served[] | ((name: string) => Served | undefined | PromiseLike<Served | undefined>)
  /** Runs first for each request. Any result other than `true` refuses the request with status 403. If it throws, the status is 500. */
  readonly authorize: (access: HttpAccess) => boolean | PromiseLike<boolean>
  /**
   * Limits batches. It runs when `authorize` has allowed a batch route and the server has read the body, and it refuses as
   * `authorize` does. `count` is the number of messages, or the `limit` of `batch/receive`. Default: all batches pass.
   */
  readonly authorizeBatch?: (access: HttpAccess & { readonly count: number }) => boolean | PromiseLike<boolean>
  /** The address to listen on. Default `'127.0.0.1'`: only this machine can connect. */
  readonly host?: string
  /** Default 0: the system chooses a free port, and `url` names it. */
  readonly port?: number
  /** A larger body gets status 413. It also bounds the response of `batch/receive`. Default 1,048,576, which is 1 MiB. */
  readonly maxBodyBytes?: number
  /** How many `receive`, `stream` and `outcome` requests may be open at once. One more gets status 429. Default 1,000. */
  readonly maxWaiters?: number
  /**
   * How many bytes of bodies the server holds for all requests together, and as many again for responses. Beyond that a push
   * gets status 429, and a response waits. Bodies of up to 16 KiB always pass. Default: 64 MiB, or 64 times a larger `maxBodyBytes`.
   */
  readonly maxBufferedBytes?: number
  /** The server disconnects a client that sends no byte of its body for this long, or reads none of a large response. Default 30,000. */
  readonly bodyTimeoutMs?: number
  /** How many open queues and topics the function `queues` may have returned. Another name gets status 429. Default 10,000. */
  readonly maxQueues?: number
  /**
   * How long an idle connection stays open. It must be longer than the idle timeout of your proxy. Default 620,000, a little over ten
   * minutes.
   */
  readonly keepAliveMs?: number
  /**
   * The origins whose pages may read responses (CORS, without cookies), such as `'https://app.example'`, or `'*'` for all. The pages
   * of other origins can make no changes. The dashboard takes changes only from an origin that is listed by name. Default: none.
   */
  readonly allowOrigins?: readonly string[]
  /** Milliseconds between the comments that keep a quiet stream open. Keep it below the read timeout of your proxy. Default 15,000. */
  readonly heartbeatMs?: number
}

/** The options that `dashboard()` shares with `serve()`. */
export type HttpLimits = Omit<HttpOptions, 'queues' | 'authorize' | 'host' | 'port' | 'keepAliveMs'>

export interface HttpServer extends AsyncDisposable {
  /** Where the server listens, such as `http://127.0.0.1:8080`. */
  readonly url: string
  /**
   * Stops listening, and ends all waiters and streams. Pushes and settlements that have reached their queue get a response.
   *
   * Resolves when the server has released each message that it had not yet written to a client. Never rejects. Your queues
   * stay open, and clients keep the messages that they have. A second call is harmless.
   */
  close(): Promise<void>
}
