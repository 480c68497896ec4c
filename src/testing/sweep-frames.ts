/**
 * Chooses the frames (virtual milliseconds) in which `cancelSweep` (`cancel-sweep.ts`) triggers a shutdown. It uses
 * bisection to skip frames in which a shutdown would behave the same as in its neighbours.
 *
 * It compares two runs that were shut down in different frames. The runs are alike if the same timers fire in the same
 * order, and each timer fires either in the same frame or equally long after the shutdown. A shutdown in any frame
 * between the two would then give that order too, so those frames are skipped. If the runs differ, the middle frame is
 * tested, and both halves are examined in the same way.
 */
import { VirtualTime } from './virtual-time.ts'

/** One entry in the log of a run: a group of timers that fired, a driver call, or a source event. */
export interface Moment {
  readonly frame: number
  readonly what: string
}

/**
 * Virtual time that logs which timers fire together, and in which frame. A timer is identified by its creation index.
 */
export class TracedTime extends VirtualTime {
  readonly moments: Moment[] = []

  note(what: string): void {
    this.moments.push({ frame: this.maxFrames, what })
  }

  override flush(): void {
    const due = this.actions.filter(({ delay }) => delay <= this.maxFrames)
    if (due.length > 0) this.note(due.map((each) => Reflect.get(each, 'index')).join())
    super.flush()
  }
}

type Stop = { readonly frame: number } & PromiseSettledResult<readonly Moment[]>

/**
 * Calls `stopIn` for the frames from 0 to `last` that need testing. `stopIn` runs the scenario with a shutdown in that
 * frame, and resolves to its log. If several frames fail, rejects with the error of the earliest.
 */
export async function sweepFrames(last: number, stopIn: (frame: number) => Promise<readonly Moment[]>): Promise<void> {
  const play = async (frame: number): Promise<Stop> => ({ frame, ...(await Promise.allSettled([stopIn(frame)]))[0] })

  let passed = { frame: 0, value: await stopIn(0) }
  /** A stack of the runs that were already made for frames after `passed`, with the earliest frame on top. */
  const later = last > 0 ? [await play(last)] : []
  for (let next = later.at(-1); next; next = later.at(-1)) {
    const distance = next.frame - passed.frame
    if (distance > 1 && !(next.status === 'fulfilled' && playAlike(passed.value, next.value, distance))) {
      later.push(await play(passed.frame + Math.floor(distance / 2)))
    } else {
      if (next.status === 'rejected') throw next.reason
      passed = next
      later.pop()
    }
  }
}

function playAlike(earlier: readonly Moment[], later: readonly Moment[], distance: number): boolean {
  const isAlike = ({ frame, what }: Moment, at: number): boolean =>
    what === later[at]?.what && [frame, frame + distance].includes(later[at].frame)
  return earlier.length === later.length && earlier.every(isAlike)
}
