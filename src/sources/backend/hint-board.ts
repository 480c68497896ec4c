import { Subject } from 'rxjs'
import type { Hint } from '../../contract/driver/driver.ts'
import { ANY_ID } from '../../contract/driver/hints.ts'
import type { Changes } from '../lifecycle/changes.ts'
import { NEVER } from '../lifecycle/message.ts'

/**
 * Wakes the code in this process that waits on one queue: consumers, and callers that await a message's result. It
 * converts a summary of the queue's changes into wake-up events (*hints*).
 */
export class HintBoard {
  readonly hints = new Subject<Hint>()
  /** The ids of the messages whose result some code in this process is waiting for. */
  readonly watched = new Set<string>()

  publish({ isReady, dueAt, cancelled, ended }: Changes, now: number): void {
    if (isReady) this.hints.next({ kind: 'ready' })
    if (dueAt !== NEVER) this.hints.next({ kind: 'due', inMs: Math.max(0, dueAt - now) })
    for (const id of cancelled) this.hints.next({ kind: 'cancel', id })
    if (this.watched.size === 0 || ended.length === 0) return
    for (const id of [...ended, ANY_ID]) if (this.watched.delete(id)) this.hints.next({ kind: 'outcome', id })
  }
}
