/**
 * The program that the faults hit: chains of messages and of closures, a map, child runs, a race of sleeps, two undos for each third
 * run, and a schedule.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { type DoContext, Schedules, Task, Workflow } from 'millrace/workflow'

export const EVERY_MS = 200
const WIDTH = 5
/** One first step, the map, two steps in each of two child runs, and the sum or the undo. */
export const MESSAGES_OF_RUN = 1 + WIDTH + 4 + 1
const PATIENT = { maxDeliveries: 1_000, retry: { baseMs: 20, maxMs: 100 } }

/** One attempt of a step. A closure adds its run, and the results of the closures before it. */
export interface Begun {
  readonly id: string
  readonly run?: string
  readonly seen?: readonly string[]
}

export function closuresOf(number: number): string[] {
  return ['quick', 'quick#2', 'quick#3', 'slow', 'beside', 'last', ...(number % 3 === 0 ? ['undo#2'] : [])]
}

export function endOf(number: number) {
  if (number % 3 === 0) return { state: 'failed', reason: 'Error: undo it' }
  return { state: 'done', result: 2 * (2 * number + WIDTH * (WIDTH - 1) + 12) }
}

export function openApp(url: string) {
  const onServer = url.startsWith('redis:') ? redisBackend : postgresBackend
  const backend = url.startsWith('sqlite:') ? sqliteBackend(url, { durability: 'normal' }) : onServer(url)
  const shared = { backend, leaseMs: 1_000, onWarning() {} }
  // Without outcomes the store takes an id again at once. So it would count a step or a slot that came twice.
  const forgetful = { ...shared, maxDeliveries: 1_000, retention: { maxOutcomes: 0 } }
  const twice = new Task<number, number>('twice', forgetful)
  const ticks = new Queue<number>('ticks', forgetful)
  const child = new Workflow<number, number>('child', shared)
  const parent = new Workflow<number, number>('parent', shared)
  const schedules = new Schedules('app', shared)

  const work = (onStep: (begun: Begun) => void) => [
    twice.work(
      ({ id, payload }) => {
        onStep({ id })
        return 2 * payload
      },
      { concurrency: 8 },
    ),
    child.work(async (run, number) => run.step('b', twice, await run.step('a', twice, number))),
    parent.work(async (run, number) => {
      // No two attempts have the same result.
      const closure =
        (seen: string[], ms = 0) =>
        async ({ id }: DoContext) => {
          onStep({ id, run: run.id, seen })
          return ms > 0 ? sleep(ms, randomUUID()) : randomUUID()
        }
      const got: string[] = []
      const inline = async (name: string, ms?: number) => got.push(await run.do(name, closure([...got], ms), PATIENT))
      for (let left = 3; left > 0; left--) await inline('quick')
      await Promise.all([inline('slow', 80), inline('beside')])
      const first = await run.step('first', twice, number)
      run.undo('undo', twice, -1)
      run.undo('undo', closure([...got]), PATIENT)
      const inputs = Array.from({ length: WIDTH }, (_, index) => index)
      const results = await Promise.all([run.map('many', twice, inputs), run.map('children', child, [1, 2])])
      await Promise.race([run.sleep('short', 20), run.sleep('long', 1e9)])
      await inline('last')
      if (number % 3 === 0) throw new Error('undo it')
      return run.step(
        'sum',
        twice,
        results.flat().reduce((sum, each) => sum + each, first),
      )
    }),
    schedules.work(),
    // Each start is a deploy that changes the schedule.
    schedules.set('tick', ticks, process.pid, { everyMs: EVERY_MS, missed: 'all' }),
  ]
  return { backend, twice, ticks, child, parent, schedules, work }
}
