import { NEVER } from './message.js'

/** The changes of one step that consumers and callers wait for. The backend publishes them after the step. */
export interface Changes {
  /** Whether the step has made a message ready. The end of a delay does not count: consumers have timers for it. */
  isReady: boolean
  /** The earliest `dueAt` that this step has set. */
  dueAt: number
  /** Ids of claimed messages whose cancel was requested, or whose claim a retry has ended. */
  cancelled: string[]
  /** Ids of messages that ended or became dead letters. */
  ended: string[]
}

export function noChanges(): Changes {
  return { isReady: false, dueAt: NEVER, cancelled: [], ended: [] }
}

export function hasChanges({ isReady, dueAt, cancelled, ended }: Changes): boolean {
  return isReady || dueAt !== NEVER || cancelled.length > 0 || ended.length > 0
}
