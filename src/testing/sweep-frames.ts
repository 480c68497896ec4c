/**
 * Chooses the frames in which a cancel sweep stops, and leaves out those in which a stop would change nothing but the time.
 *
 * Take the stops in two frames. Say the same timers fire in the same order after both, each in its own fixed frame or at its own fixed
 * distance from the stop. Then no timer passes another while the stop moves from one frame to the other, so each stop in between plays alike.
 * Otherwise the sweep also stops in the middle, and looks at both halves.
 */
import { VirtualTime } from './virtual-time.ts'

/** Something that has happened in a run. */
export interface Moment {
  readonly frame: number
  readonly what: string
}

/** Notes which timers fire together, and when. A timer is known by the number of those that were set before it. */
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

/** `stopIn` resolves to all that happens with a stop in that frame. Rejects with the error of the earliest frame. */
export async function sweepFrames(last: number, stopIn: (frame: number) => Promise<readonly Moment[]>): Promise<void> {
  const play = async (frame: number): Promise<Stop> => ({ frame, ...(await Promise.allSettled([stopIn(frame)]))[0] })

  let passed = { frame: 0, value: await stopIn(0) }
  /** The stops after `passed` that were played. The earliest comes last. */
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
