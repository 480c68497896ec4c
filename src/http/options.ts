/**
 * The public option and result types of `serve()`. They use no types from Hono or Node, so an application compiles
 * without those type packages.
 */
import type { Queue } from '../queue.ts'
import type { Topic } from '../topic.ts'

/** A `Queue` or a `Topic`, whatever the type of its payloads. */
export type Served = Pick<Queue, 'name' | 'stats'> | Pick<Topic, 'name' | 'groups'>

/**
 * The action that a request performs. It is the last segment of the path, as in `/queues/orders/push` or
 * `/queues/orders/batch/push`. `stats`, `peek`, `dead-letters`, `explain` and `outcome` are read-only.
 */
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

/** Describes a request for your `authorize` function: which action the client wants to perform on which queue. */
export interface HttpAccess {
  /**
   * The method, the URL and the headers. It has no body, because the server reads none before you allow it. If the
   * client has sent no `Authorization` header, `?access_token=KEY` shows as `Authorization: Bearer KEY`.
   *
   * The URL of a batch route shows without `/batch`, so a rule for `/queues/orders/push` covers both routes.
   */
  readonly request: Request
  /** The URL-decoded name of the queue or topic in the path. It may not exist. */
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
  /**
   * Runs for each request, before its body is read. Any result other than `true` refuses the request with status 403.
   * If it throws, the status is 500. It is not called for a CORS preflight, or for a request that the server refuses
   * anyway because of an unknown route, a wrong method or a foreign origin.
   */
  readonly authorize: (access: HttpAccess) => boolean | PromiseLike<boolean>
  /**
   * Decides whether to allow a batch of a given size. It runs after `authorize` has allowed a batch route and the
   * server has read the body. Any result other than `true` refuses the request with status 403. `count` is the number
   * of messages, or the `limit` of `batch/receive`. Default: all batches are allowed.
   */
  readonly authorizeBatch?: (access: HttpAccess & { readonly count: number }) => boolean | PromiseLike<boolean>
  /** The address to listen on. Default `'127.0.0.1'`: only this machine can connect. */
  readonly host?: string
  /**
   * The port to listen on. Default 0: the operating system picks a free port, which you can read from the server's
   * `url`.
   */
  readonly port?: number
  /**
   * The maximum size of a request body. A larger body gets status 413. It also limits the response of `batch/receive`.
   * Default 1,048,576 (1 MiB).
   */
  readonly maxBodyBytes?: number
  /**
   * How many `receive`, `stream` and `outcome` requests may be open at once. Further requests get status 429. Default
   * 1,000.
   */
  readonly maxWaiters?: number
  /**
   * The maximum total size of the request bodies that the server holds in memory. When that budget is exhausted, a
   * request with a body gets status 429. Responses have a separate budget of the same size. When that budget is
   * exhausted, `receive`, `stream` and listings wait for capacity, and other requests get status 429. Bodies of up to
   * 16 KiB are exempt. Default: 64 MiB, or 64 times `maxBodyBytes` if that is more.
   */
  readonly maxBufferedBytes?: number
  /** The server disconnects a client that sends no byte of its body for this long, or reads none of a large response. Default 30,000. */
  readonly bodyTimeoutMs?: number
  /**
   * Applies if the `queues` option is a function: the maximum number of different queues and topics that the function
   * may have returned, and that are still open. At this limit, a request for another queue gets status 429. Default
   * 10,000.
   */
  readonly maxQueues?: number
  /**
   * How long an idle connection stays open. It must be longer than the idle timeout of your proxy. Default 620,000, a little over ten
   * minutes.
   */
  readonly keepAliveMs?: number
  /**
   * The origins whose web pages may read responses (CORS, without cookies), such as `'https://app.example'`, or `'*'`
   * for all. Pages of other origins cannot make changes either. In `dashboard()`, `'*'` allows only reads, and changes
   * need an origin that is listed by name. Default: none.
   */
  readonly allowOrigins?: readonly string[]
  /**
   * Milliseconds between the heartbeats (server-sent event comments) that keep an idle stream open. Keep it below the
   * read timeout of your proxy. Default 15,000.
   */
  readonly heartbeatMs?: number
}

/** The options that `dashboard()` shares with `serve()`. */
export type HttpLimits = Omit<HttpOptions, 'queues' | 'authorize' | 'host' | 'port' | 'keepAliveMs'>

export interface HttpServer extends AsyncDisposable {
  /** Where the server listens, such as `http://127.0.0.1:8080`. */
  readonly url: string
  /**
   * Stops listening, and ends all waiting requests and streams. Pushes and settlements that have already reached their
   * queue still get a response.
   *
   * Resolves once every message that was claimed but not yet sent to a client has been released. Never rejects. Your
   * queues stay open, and clients keep the messages that they have received. A second call is harmless.
   */
  close(): Promise<void>
}
