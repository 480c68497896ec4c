import { NEVER } from './message.ts'

/** The changes of one operation that consumers and callers wait for. The backend publishes them after the operation. */
export interface Changes {
  /** Whether the operation has made a message ready. The end of a delay does not count: consumers have timers for it. */
  isReady: boolean
  /** The earliest `dueAt` that this operation has set. */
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
