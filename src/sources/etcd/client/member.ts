/**
 * The connection to one member of the cluster, and the token that it has issued.
 *
 * The package `etcd3` would log in at the first host, without a deadline, and again only after one of etcd's several
 * complaints about a token. So this class logs in, and adds the token to each call.
 */
import type { Etcd3, IOptions, KVClient } from 'etcd3'
import { isAuthOff, isStaleToken, isTimeout } from './errors.ts'

export type CallOptions = NonNullable<Parameters<KVClient['txn']>[1]>
type Interceptor = NonNullable<CallOptions['interceptors']>[number]
type GrpcCall = ReturnType<Parameters<Interceptor>[1]>

/** One try of a call. It passes the options to the method of the client. */
export type Send<T> = (client: Etcd3, options: CallOptions, deadlineMs: number) => Promise<T>

const CANCELLED = 1

export class Member {
  readonly #client: Etcd3
  readonly #auth: IOptions['auth']
  /** Fulfils with `undefined` while etcd needs no token. */
  #token: Promise<string | undefined> | undefined
  readonly #calls = new Set<GrpcCall>()

  constructor(client: Etcd3, auth: IOptions['auth']) {
    this.#client = client
    this.#auth = auth
  }

  /** Sends a call, and once more if it needs a new token. The login has a deadline of its own. */
  async send<T>(send: Send<T>, deadlineMs: number): Promise<T> {
    if (!this.#auth) return this.#call(send, deadlineMs)
    const withToken = () => this.#callWithToken(send, deadlineMs)
    return withToken().catch((error) => (isStaleToken(error) ? withToken() : Promise.reject(error)))
  }

  /** Also cancels the calls on their way. They would keep the process alive until their deadlines. */
  close(): void {
    for (const call of this.#calls) call.cancelWithStatus(CANCELLED, 'the client was closed')
    this.#client.close()
  }

  async #callWithToken<T>(send: Send<T>, deadlineMs: number): Promise<T> {
    this.#token ??= this.#logIn(deadlineMs)
    const token = this.#token
    let isLoggedIn = false
    try {
      const value = await token
      isLoggedIn = true
      return await this.#call(send, deadlineMs, value)
    } catch (error) {
      // A token names a position in etcd's log. After a restore from a snapshot, etcd waits in silence for that position.
      const isUseless = !isLoggedIn || isStaleToken(error) || isTimeout(error)
      if (isUseless && this.#token === token) this.#token = undefined
      throw error
    }
  }

  async #logIn(deadlineMs: number): Promise<string | undefined> {
    const user = { name: this.#auth?.username ?? '', password: this.#auth?.password ?? '' }
    try {
      return (await this.#call(({ auth }, options) => auth.authenticate(user, options), deadlineMs)).token
    } catch (error) {
      if (!isAuthOff(error)) throw error
      return undefined
    }
  }

  async #call<T>(send: Send<T>, deadlineMs: number, token?: string): Promise<T> {
    let call: GrpcCall | undefined
    const intercept: Interceptor = (options, nextCall) => {
      // After this refusal, and no other, etcd3 repeats a call until its deadline. Each repeat would get the same token here.
      if (call) throw new Error('etcdserver: invalid auth token')
      call = nextCall(options)
      this.#calls.add(call)
      const start = call.start.bind(call)
      call.start = (metadata, listener) => {
        if (token) metadata.set('token', token)
        // Otherwise a member that is cut off from the others keeps a stream open, and reports nothing.
        if (options.method_definition.path.endsWith('/Watch')) metadata.set('hasleader', 'true')
        start(metadata, listener)
      }
      return call as ReturnType<Interceptor>
    }
    try {
      // gRPC compares a deadline with the wall clock. Our clock differs from it after the system clock was set.
      return await send(this.#client, { deadline: Date.now() + deadlineMs, interceptors: [intercept] }, deadlineMs)
    } finally {
      if (call) this.#calls.delete(call)
    }
  }
}
