/**
 * The public options and result of `queue.peekPage()`, which lists messages one page at a time. `queue/peek-page.ts`
 * implements it.
 */
import type { DeadLetter, FinishedMessage, QueuedMessage } from './queue.ts'

/** The message states that `queue.peekPage()` can list. `'finished'` lists the queue's `history`. */
export type PageState = 'ready' | 'delayed' | 'claimed' | 'dead' | 'finished'

/** The options of `queue.peekPage()`, which select one page of messages. */
export interface PageOptions<S extends PageState = PageState> {
  readonly state: S
  /** Lists and counts only the messages of this key. For dead letters, each call then scans all of them. */
  readonly key?: string
  /**
   * The maximum number of messages on the page, from 1 to 100. Default 100. A page may be shorter if the payloads are
   * large.
   */
  readonly limit?: number | undefined
  /** The `next` cursor of the previous page. Leave it out, or pass `null`, for the first page. */
  readonly after?: string | null | undefined
}

/** One page of the messages in a state. */
export interface MessagePage<T, S extends PageState = PageState> {
  readonly items: (S extends 'dead' ? DeadLetter<T> : S extends 'finished' ? FinishedMessage<T> : QueuedMessage<T>)[]
  /**
   * The number of messages on all pages together. It is not read atomically with `items`, so the two may disagree
   * slightly on a busy queue. A finished message that is older than `history.keepMs` counts until the store has deleted
   * it.
   */
  readonly total: number
  /** Pass this string as `after` to read the next page, in any process. It is URL-safe. Absent on the last page. */
  readonly next?: string
}
