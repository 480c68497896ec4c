/** Plays a program in virtual time. Its worker meets no outage, so it takes each message at the first possible instant. */
import { BackendUnavailableError, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { frames } from '../../../support/marbles/handlers.ts'
import type { Call, Outage, Program } from './programs.ts'

/** A call, and what became of it. The payload of a message is the `index` of its enqueue. */
export type Played = Call & {
  readonly index: number
  endedAt: number
  /** Only an enqueue outlasts each outage. Another call that has failed may have taken effect, or not. */
  hasFailed: boolean
  status?: string
  readonly runs: { readonly at: number; readonly nth: number }[]
}

export async function play(program: Program, outage?: Outage): Promise<readonly Played[]> {
  const played: Played[] = program.calls.map((call, index) => ({
    ...call,
    ...{ index, endedAt: Number.POSITIVE_INFINITY, hasFailed: false, runs: [] },
  }))
  await marbles(
    async ({ scheduler }) => {
      const until = (at: number) => frames(at - scheduler.now())
      const store = memoryBackend({ scheduler })
      const backend = faultyBackend(store)
      const shared = { perKey: { concurrency: 1 }, onWarning() {} }
      const { whenExpired } = program
      await using queue = new Queue<number>('q', { ...shared, backend, whenExpired, waitForStoreMs: 3_600_000 })
      await using direct = new Queue<number>('q', { ...shared, backend: store })
      await (program.isOpen ? queue : direct).size()

      async function produce(): Promise<void> {
        const calling: Promise<void>[] = []
        for (const call of played) {
          if (call.at > scheduler.now()) await until(call.at)
          calling.push(record(call, send(queue, call), () => scheduler.now()))
        }
        await Promise.all(calling)
        await until(program.resumesAt)
        for (const options of [{ key: 'anna' }, { key: 'ben' }, {}]) await direct.resume(options)
      }

      async function breakStore({ kind, beginsAt, endsAt }: Outage): Promise<void> {
        await until(beginsAt)
        const fault = backend.inject({ verb: '*', kind, times: Number.POSITIVE_INFINITY })
        await until(endsAt)
        fault.remove()
      }

      async function work(): Promise<void> {
        await until(program.workerStartsAt)
        for (let nth = 0; ; nth += 1) {
          const delivery = await direct.receive({ timeoutMs: program.endsAt - scheduler.now() })
          if (!delivery) return
          played[delivery.payload].runs.push({ at: scheduler.now(), nth })
          await delivery.ack()
        }
      }

      await Promise.all([produce(), outage && breakStore(outage), work()])
    },
    { maxFrames: program.endsAt },
  )
  return played
}

function send(queue: Queue<number>, call: Played): Promise<unknown> {
  if (call.verb === 'enqueue') return queue.enqueue(call.index, call.options)
  return call.verb === 'cancel' ? queue.cancel(call.options.id) : queue[call.verb](call.options)
}

async function record(call: Played, calling: Promise<unknown>, now: () => number): Promise<void> {
  try {
    call.status = (await calling)?.status
  } catch (error) {
    if (call.verb === 'enqueue' || !(error instanceof BackendUnavailableError)) throw error
    call.hasFailed = true
  }
  call.endedAt = now()
}
