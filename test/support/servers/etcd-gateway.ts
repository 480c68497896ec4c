import { request } from 'node:http'
import { HANG_MS } from '../real-time.ts'

const HOST = '127.0.0.1'

/** An answer of the server as JSON. Bytes are base64, and 64-bit numbers are text. */
// biome-ignore lint/suspicious/noExplicitAny: each method has an answer of its own, and tests look where they like.
type Answer = any

/** A key with its value, as text. */
export interface StoredKey {
  readonly key: string
  readonly value: string
  readonly modRevision: number
  readonly createRevision: number
  readonly version: number
  /** The id in decimal. '0' means none. */
  readonly lease: string
}

/** Sends requests to one etcd member over its JSON gateway, and so not through a client under test. */
export class EtcdGateway {
  readonly port: number
  /** Each request carries it when authentication is on. */
  #token: string | undefined

  constructor(port: number) {
    this.port = port
  }

  /** @param method As in `kv/range`. Rejects with what the server says, and when there is no answer in time. */
  async call(method: string, body: object = {}, timeoutMs = HANG_MS): Promise<Answer> {
    const { status, text } = await this.#send('POST', `/v3/${method}`, JSON.stringify(body), timeoutMs)
    const answer = JSON.parse(text)
    if (status !== 200) throw new Error(answer.message ?? answer.error ?? text)
    return answer
  }

  /** Signs in. Later requests belong to this user. */
  async authenticate(name: string, password: string): Promise<void> {
    // The server would refuse a token that has ended.
    this.logOut()
    this.#token = (await this.call('auth/authenticate', { name, password })).token
  }

  logOut(): void {
    this.#token = undefined
  }

  /** Reads all keys under a prefix, in order. Default: all keys of the server. */
  async list(prefix = ''): Promise<StoredKey[]> {
    const { kvs = [] } = await this.call('kv/range', prefixOf(prefix))
    return kvs.map((kv: Answer) => ({
      key: textOf(kv.key),
      value: textOf(kv.value),
      modRevision: Number(kv.mod_revision),
      createRevision: Number(kv.create_revision),
      version: Number(kv.version),
      lease: kv.lease ?? '0',
    }))
  }

  async keys(prefix = ''): Promise<string[]> {
    const { kvs = [] } = await this.call('kv/range', { ...prefixOf(prefix), keys_only: true })
    return kvs.map((kv: Answer) => textOf(kv.key))
  }

  async count(prefix = ''): Promise<number> {
    return Number((await this.call('kv/range', { ...prefixOf(prefix), count_only: true })).count ?? 0)
  }

  async put(key: string, value: string | Buffer): Promise<void> {
    await this.call('kv/put', { key: base64(key), value: base64(value) })
  }

  async delete(key: string): Promise<boolean> {
    return Number((await this.call('kv/deleterange', { key: base64(key) })).deleted ?? 0) > 0
  }

  /** Returns how many keys it has deleted. */
  async deletePrefix(prefix = ''): Promise<number> {
    return Number((await this.call('kv/deleterange', prefixOf(prefix))).deleted ?? 0)
  }

  /** Returns the ids of all live leases. */
  async leases(): Promise<string[]> {
    return ((await this.call('lease/leases')).leases ?? []).map(({ ID }: Answer) => String(ID))
  }

  /** Returns the granted seconds of a lease (0 when it has ended) and its keys. */
  async lease(id: string): Promise<{ readonly grantedS: number; readonly keys: string[] }> {
    const { grantedTTL = '0', keys = [] } = await this.call('lease/timetolive', { ID: id, keys: true })
    return { grantedS: Number(grantedTTL), keys: keys.map(textOf) }
  }

  async revoke(id: string): Promise<void> {
    await this.call('lease/revoke', { ID: id })
  }

  /** Deletes all revisions before the newest one. */
  async compact(): Promise<void> {
    await this.call('kv/compaction', { revision: await this.#revision(), physical: true })
  }

  /** Counts the open watches. */
  watchers(): Promise<number> {
    return this.metric('etcd_debugging_mvcc_watcher_total')
  }

  /** Reads a metric of the server, summed over its labels. */
  async metric(name: string): Promise<number> {
    const { text } = await this.#send('GET', '/metrics', '', HANG_MS)
    const lines = text.split('\n').filter((line) => line.startsWith(`${name} `) || line.startsWith(`${name}{`))
    if (lines.length === 0) throw new Error(`etcd publishes no ${name}`)
    return lines.reduce((sum, line) => sum + Number(line.slice(line.lastIndexOf(' '))), 0)
  }

  /** Reads the revision of the store. */
  async #revision(): Promise<number> {
    return Number((await this.call('kv/range', { key: base64('?') })).header.revision)
  }

  #send(method: string, path: string, body: string, timeoutMs: number): Promise<{ status: number; text: string }> {
    return new Promise((resolve, reject) => {
      // Closes the connection, because tests count the open ones.
      const headers = {
        'content-length': Buffer.byteLength(body),
        connection: 'close',
        ...(this.#token !== undefined && { authorization: this.#token }),
      }
      const signal = AbortSignal.timeout(timeoutMs)
      const sent = request({ host: HOST, port: this.port, method, path, headers, agent: false, signal }, (reply) => {
        const chunks: Buffer[] = []
        reply.on('data', (chunk) => chunks.push(chunk))
        reply.on('error', reject)
        reply.on('end', () => resolve({ status: reply.statusCode ?? 0, text: Buffer.concat(chunks).toString() }))
      })
      sent.on('error', reject)
      sent.end(body)
    })
  }
}

function base64(bytes: string | Buffer): string {
  return Buffer.from(bytes).toString('base64')
}

function textOf(bytes = ''): string {
  return Buffer.from(bytes, 'base64').toString()
}

/** Returns the range of all keys with a prefix. A zero byte at both ends means all keys. */
function prefixOf(prefix: string): { readonly key: string; readonly range_end: string } {
  if (prefix === '') return { key: base64('\0'), range_end: base64('\0') }
  const end = Buffer.from(prefix)
  end[end.length - 1] = (end.at(-1) as number) + 1
  return { key: base64(prefix), range_end: base64(end) }
}
