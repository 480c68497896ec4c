import { NEVER } from './message.js'

/** The changes of one step that consumers and callers wait for. The backend publishes them after the step. */
export interface News {
  /** Whether the step has made a message ready. The end of a delay does not count: consumers have timers for it. */
  isReady: boolean
  /** The earliest `dueAt` that this step has set. */
  dueAt: number
  /** Ids of claimed messages whose cancel was requested, or whose claim a retry has ended. */
  cancelled: string[]
  /** Ids of messages that ended or became dead letters. */
  ended: string[]
}

export function noNews(): News {
  return { isReady: false, dueAt: NEVER, cancelled: [], ended: [] }
}

export function isNews({ isReady, dueAt, cancelled, ended }: News): boolean {
  return isReady || dueAt !== NEVER || cancelled.length > 0 || ended.length > 0
}
