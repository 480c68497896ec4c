/** Syncs the mail of many accounts: lists the new mails of each account, fetches them in batches under a rate limit, and saves them. */
import {
  type Backend,
  BatchError,
  batch,
  batchSignal,
  checkpoint,
  type Delivery,
  type Flow,
  mapBatch,
  mapParts,
  mapPayload,
  mergeMap,
  NonRetryableError,
  pipe,
  Queue,
  RetryAfter,
  rateLimit,
  type SourceOptions,
} from 'millrace'

/** The provider returns at most this many mails for one call. */
export const MAILS_PER_CALL = 50

/** Sends a GET request to the provider with the token of an account. In your program, this function calls `fetch`. */
export type Api = (account: string, path: string, signal: AbortSignal) => Promise<Response>

export interface MailRef {
  readonly account: string
  readonly id: string
}

export interface Mail extends MailRef {
  readonly subject: string
}

/** Your database. Both writes must be safe to repeat, because the work of about the last second runs again after a crash. */
export interface Mailboxes {
  cursorOf(account: string): string | undefined | Promise<string | undefined>
  saveMails(mails: readonly Mail[]): unknown
  saveCursor(account: string, cursor: string): unknown
}

/** One page of the provider's list of changes. The `cursor` of the last page is where the next sync begins. */
export interface Page {
  readonly ids: readonly string[]
  readonly cursor: string
  readonly hasMore: boolean
}

export class TokenRevoked extends NonRetryableError {}
class BadMail extends Error {}

export function openSync(backend: Backend, api: Api, mailboxes: Mailboxes) {
  // With `perKey`, the accounts are served round-robin, and a 429 pauses only its own account.
  const accounts = new Queue<string>('accounts', { backend, perKey: {} })
  const badMails = new Queue<MailRef>('bad-mails', { backend })

  /** Call it from a webhook or a schedule. If the account is being synced, one more sync follows when that sync has finished. */
  async function request(account: string): Promise<void> {
    await accounts.enqueue(account, { id: account, key: account, ifExists: 'again' })
  }

  async function get<T>(account: string, path: string, signal: AbortSignal): Promise<T> {
    const response = await api(account, path, signal)
    if (response.status === 401) throw new TokenRevoked(`the token of ${account} is revoked`)
    if (response.status === 429) throw new RetryAfter(response.headers.get('retry-after'))
    if (!response.ok) throw new Error(`the provider has answered ${response.status}`, { cause: response })
    return (await response.json()) as T
  }

  async function* listMails(account: string, delivery: Delivery<string>) {
    // An interrupted sync continues at its last checkpoint. A new sync begins where the previous one ended.
    let cursor = (delivery.cursor as string | undefined) ?? (await mailboxes.cursorOf(account)) ?? ''
    for (let hasMore = true; hasMore;) {
      const page = await get<Page>(account, `/changes?${new URLSearchParams({ cursor })}`, delivery.signal)
      for (const id of page.ids) yield { account, id }
      yield checkpoint(page.cursor)
      cursor = page.cursor
      hasMore = page.hasMore
    }
  }

  /** All members of a batch belong to one account. The provider answers with the texts in the order of the ids. */
  async function fetchMails(refs: MailRef[], deliveries: Delivery<MailRef>[]) {
    const { account } = refs[0] as MailRef
    const query = new URLSearchParams(refs.map(({ id }) => ['id', id]))
    const texts = await get<string[]>(account, `/mails?${query}`, batchSignal(deliveries)).catch((error) => {
      // No single mail is at fault, so the `BatchError` saves the calls that would search for one.
      throw error instanceof TokenRevoked ? new BatchError(error) : error
    })
    return refs.map((ref, index) => ({ ...ref, text: texts[index] ?? '' }))
  }

  const fetchAndSave = (refs: Flow<Delivery<MailRef>>) =>
    pipe(
      refs,
      batch({ size: MAILS_PER_CALL, withinMs: 200, by: ({ payload }) => payload.account }),
      // The provider allows each account two calls a second. This limit leaves one of them to `listMails`.
      rateLimit({ name: 'provider', backend, limit: 1, perMs: 1_000, by: ([first]) => first?.payload.account }),
      mapBatch(fetchMails, { concurrency: 16, timeoutMs: 30_000 }),
      mapPayload(parse),
      batch({ size: 200, withinMs: 50 }),
      mergeMap((mails) => mailboxes.saveMails(mails.map(({ payload }) => payload)), 2),
    )

  /** Pass the result to `runWorker`. */
  function pipeline(options?: SourceOptions): Flow<unknown> {
    return pipe(
      accounts.source(options),
      mapParts(listMails, fetchAndSave, {
        resumable: true,
        timeoutMs: 30_000,
        // Any other error, such as a revoked token, fails the whole sync, so the saved cursor never moves past a good mail.
        // Without `max`, a sync whose only new mail is bad would fail too.
        setAside: { to: badMails, when: (error) => error instanceof BadMail, max: Number.POSITIVE_INFINITY },
      }),
      // This step runs when every mail of the account is saved or set aside.
      mergeMap(({ payload }) => mailboxes.saveCursor(payload.whole, payload.cursor as string), 4),
    )
  }

  return { accounts, badMails, request, pipeline }
}

function parse({ account, id, text }: MailRef & { readonly text: string }): Mail {
  const subject = /^Subject: (.*)$/m.exec(text)?.[1]
  if (subject === undefined) throw new BadMail('the mail has no subject')
  return { account, id, subject }
}
