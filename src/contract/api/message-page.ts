/**
 * The question and the answer of `queue.peekPage`.
 */
import type { DeadLetter, FinishedMessage, QueuedMessage } from './queue.ts'

/** The lists of a queue. `'finished'` is its `history`. */
export type PageState = 'ready' | 'delayed' | 'claimed' | 'dead' | 'finished'

/** Selects one page of a list. */
export interface PageOptions<S extends PageState = PageState> {
  readonly state: S
  /** Lists and counts only the messages of this key. For dead letters, each page reads the whole list. */
  readonly key?: string
  /** The most messages on the page, from 1 to 100. Default 100. Large payloads make a page shorter. */
  readonly limit?: number | undefined
  /** The `next` of the previous page. Without this option, or with `null`, the page is the first. */
  readonly after?: string | null | undefined
}

/** One page of the messages in a state. */
export interface MessagePage<T, S extends PageState = PageState> {
  readonly items: (S extends 'dead' ? DeadLetter<T> : S extends 'finished' ? FinishedMessage<T> : QueuedMessage<T>)[]
  /**
   * How many messages the whole list has. While messages move, this number may be a moment older or newer than `items`.
   * A finished message that is past `history.keepMs` counts until the store has deleted it.
   */
  readonly total: number
  /** Pass this string as `after` to read the next page, in any process. It is URL-safe. Absent on the last page. */
  readonly next?: string
}
