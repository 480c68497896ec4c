/** Sends one bad message among good ones. As a supervisor would, it starts the worker again a second after each end. */
import { type Backend, type Delivery, Queue, type QueueOptions } from 'millrace'
import { Random } from '../../../support/random.ts'
import { WAYS, type WayName } from '../../../support/service-outages/ways.ts'
import { sleep } from '../../workload/actor.ts'
import { Fleet } from '../fleet/fleet.ts'
import { DAY, HOUR, MINUTE, SECOND } from '../units.ts'
import { world } from '../world.ts'

export const BAD = -1

/** What one process has. */
export interface Host {
  readonly backend: Backend
  readonly queue: Queue<number>
  readonly signal: AbortSignal
  readonly way: WayName
  /** Handles a good message in ten seconds, and meets the trouble of the bad one. */
  handle(delivery: Pick<Delivery<number>, 'payload'>): Promise<void>
}

export interface Producer extends Pick<Host, 'backend' | 'queue'> {
  sendGood(queue?: Queue<number>): Promise<unknown>
  /** Fulfils when a worker has ended without an error. */
  readonly workerEnded: Promise<void>
}

export interface Trouble {
  readonly options?: Partial<QueueOptions<number>>
  readonly ways?: readonly WayName[]
  readonly maxMs: number
  /** What the bad message does. Default: it throws. */
  readonly harm?: 'hangs' | 'kills'
  /** Default: the way, on the queue. */
  work?(host: Host): Promise<unknown>
  /** Sends the bad message, and fulfils when the wait for it is over. */
  wait(producer: Producer): Promise<unknown>
}

export async function play(trouble: Trouble, way: WayName): Promise<{ calls: number; waitMs: number; harmed: number }> {
  const fleet = new Fleet(new Random(1), (backend) => ({
    backend,
    queue: new Queue<number>('jobs', { backend, onWarning() {}, ...trouble.options }),
  }))
  const callsAt: number[] = []
  /** When each unfinished good message was sent. */
  const open = new Map<number, number>()
  let [sent, late, endMs] = [0, 0, 0]

  async function harm(kill: () => void): Promise<void> {
    callsAt.push(world.elapsedMs)
    if (!trouble.harm) throw new Error('the card is declined')
    if (trouble.harm === 'kills') setTimeout(kill, 100)
    await new Promise(() => {})
  }

  async function finish(job: number): Promise<void> {
    await sleep(10 * SECOND)
    if (world.elapsedMs - (open.get(job) ?? Infinity) > HOUR + MINUTE) late += 1
    open.delete(job)
  }

  async function supervise(): Promise<void> {
    for (let isDone = false; !isDone;) {
      await sleep(SECOND)
      const worker = fleet.start('worker', (opened, signal) => {
        const handle: Host['handle'] = ({ payload }) => (payload === BAD ? harm(worker.kill) : finish(payload))
        const working =
          trouble.work?.({ ...opened, signal, way, handle }) ?? WAYS[way](opened.queue, handle, { signal })
        return working.then(() => (isDone = true)).catch(() => {})
      })
      await worker.untilExit()
    }
  }

  async function direct(): Promise<void> {
    const { backend, queue } = fleet.connect()
    const sendGood = (to = queue) => {
      open.set(++sent, world.elapsedMs)
      return to.enqueue(sent)
    }
    await trouble.wait({ backend, queue, sendGood, workerEnded: supervise() })
    endMs = world.elapsedMs
    await sleep(5 * MINUTE)
  }

  if (!(await fleet.play(direct, { isTooLong: () => world.elapsedMs > 6 * DAY }))) endMs = world.elapsedMs
  const calls = callsAt.filter((atMs) => atMs <= endMs).length
  return { calls, waitMs: endMs - (callsAt[0] ?? 0), harmed: open.size + late }
}
