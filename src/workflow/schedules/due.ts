/**
 * Decides for which of a schedule's due occurrences (scheduled times, called *slots* in the code) a message is sent,
 * and which occurrences are skipped. That depends on the schedule's `missed` and `overlap` options. `timer-handler.ts`
 * calls it when a schedule's timer fires.
 */
import type { SlotPolicy } from './options.ts'
import type { Timetable } from './timetable.ts'

/**
 * A range of a schedule's occurrences (scheduled times) for which no message was sent and no run was started, from
 * `firstAt` to `lastAt` inclusive.
 */
export interface Skipped {
  /**
   * Why the occurrences were skipped:
   *
   * - `'missed'`: a later occurrence was also due.
   * - `'late'`: the occurrence was more than `lateMs` late.
   * - `'overlap'`: the schedule's previous message or run had not ended. With `missed: 'all'`, this is also the reason
   *   if a later occurrence was due.
   */
  readonly why: 'missed' | 'late' | 'overlap'
  readonly firstAt: number
  readonly lastAt: number
}

export interface Due {
  readonly slots: readonly number[]
  readonly skipped: readonly Skipped[]
}

interface Situation {
  readonly now: number
  /** The maximum number of occurrences to send now. The others stay due. */
  readonly maxSlots: number
  readonly isBusy: () => Promise<boolean>
}

export async function dueOf(
  timetable: Timetable,
  { missed = 'once', lateMs = 60_000, overlap = 'allow' }: SlotPolicy,
  { now, maxSlots, isBusy }: Situation,
): Promise<Due> {
  const firstAt = timetable.next()
  if (firstAt > now) return { slots: [], skipped: [] }
  if (missed === 'all' && overlap === 'allow') {
    const slots: number[] = []
    for (let slot = firstAt; slot <= now && slots.length < maxSlots; slot = timetable.next(slot)) slots.push(slot)
    return { slots, skipped: [] }
  }

  const slot = timetable.last(now)
  const earlier: Skipped[] =
    slot === firstAt
      ? []
      : [{ why: missed === 'all' ? 'overlap' : 'missed', firstAt, lastAt: timetable.last(slot - 1) }]
  const skip = (why: Skipped['why']) => ({ slots: [], skipped: [...earlier, { why, firstAt: slot, lastAt: slot }] })
  if (missed === 'skip' && now - slot > lateMs) return skip('late')
  if (overlap === 'skip' && (await isBusy())) return skip('overlap')
  return { slots: [slot], skipped: earlier }
}
