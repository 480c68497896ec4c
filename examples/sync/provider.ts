/** Stands in for a mail provider, so the example needs no account. It waits with `setTimeout`, so it also runs in virtual time. */
import type { Api, Page } from './pipeline.ts'

export const IDS_PER_PAGE = 500
const CALLS_PER_SECOND = 2
const LATENCY_MS = 100

export class Provider {
  /** The accounts whose calls get a 401. */
  readonly revoked = new Set<string>()
  /** While this is true, all calls get a 503. */
  isDown = false
  /** All calls, the calls that got a 429, and the numbers of ids and of mails in the answers. */
  readonly usage = { calls: 0, refused: 0, listed: 0, fetched: 0 }
  /** The texts of each account's mails. The id of a mail is its index, and a cursor is the index of the next mail. */
  readonly #mails = new Map<string, string[]>()
  readonly #callTimes = new Map<string, number[]>()
  readonly #now: () => number

  constructor(now: () => number = Date.now) {
    this.#now = now
  }

  /** Adds `count` new mails to an account. */
  deliver(account: string, count: number, text = 'Subject: Hello'): void {
    this.#mails.set(account, (this.#mails.get(account) ?? []).concat(Array(count).fill(text)))
  }

  readonly api: Api = async (account, path, signal) => {
    this.usage.calls += 1
    const response = this.#refuse(account) ?? this.#answer(account, path)
    await new Promise((resolve) => setTimeout(resolve, LATENCY_MS))
    signal.throwIfAborted()
    return response
  }

  #refuse(account: string): Response | undefined {
    if (this.isDown) return new Response(null, { status: 503 })
    if (this.revoked.has(account)) return new Response(null, { status: 401 })
    const recent = (this.#callTimes.get(account) ?? []).filter((time) => time > this.#now() - 1_000)
    if (recent.length < CALLS_PER_SECOND) {
      this.#callTimes.set(account, [...recent, this.#now()])
      return undefined
    }
    this.usage.refused += 1
    return new Response(null, { status: 429, headers: { 'retry-after': '1' } })
  }

  #answer(account: string, path: string): Response {
    const mails = this.#mails.get(account) ?? []
    const [route, query] = path.split('?')
    const params = new URLSearchParams(query)
    if (route === '/mails') {
      const texts = params.getAll('id').map((id) => mails[Number(id)])
      this.usage.fetched += texts.length
      return Response.json(texts)
    }
    const from = Number(params.get('cursor'))
    const to = Math.min(from + IDS_PER_PAGE, mails.length)
    const ids = Array.from({ length: to - from }, (_, index) => String(from + index))
    this.usage.listed += ids.length
    return Response.json({ ids, cursor: String(to), hasMore: to < mails.length } satisfies Page)
  }
}
