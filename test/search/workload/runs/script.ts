/**
 * The function of the workload's workflow. The input of a run is a script, which lists the acts that the function plays.
 *
 * The function keeps a trail of all that it has got. Each attempt of a closure notes that trail, and returns a result that no other
 * attempt has. So the checker sees when a result, an order, an instant or a value is replaced.
 *
 *   steering.ts   a producer starts a run, posts to it, watches it, retries it and cancels it
 *   finishing.ts  the finisher brings all runs to their ends, and ends their `keepMs`
 */
import assert from 'node:assert'
import { type Failure, MillraceError, type SinkOptions } from 'millrace'
import { type DoContext, NonRetryableError, type Run } from 'millrace/workflow'
import { type Actor, type Queues, sleep } from '../actor.ts'
import type { Act, Script } from '../plan.ts'

/** The message of each error that a script asks for. */
export const PLANNED = 'a planned failure'
/** The task fails by chance on this payload. */
const FRAGILE = -1
const PATIENT = { maxDeliveries: 1_000, retry: { baseMs: 20, maxMs: 500 } }

/** Starts the workers of the workflow and of its task. */
export function workOnRuns(actor: Actor, queues: Queues, options: SinkOptions): Promise<unknown>[] {
  const { double, flow } = queues
  const { random } = actor
  if (!double || !flow) return []
  const onFailure = ({ error }: Failure) => {
    if (error instanceof MillraceError || /a planned failure|keeps losing its worker/.test(`${error}`)) return
    actor.note({ type: 'broken', rule: 'a function always fits its history', detail: `${(error as Error).stack}` })
  }
  return [
    double.work(
      async (delivery) => {
        await sleep(random.span(200))
        if (delivery.payload === FRAGILE && random.chance(0.5)) await delivery.deadLetter(PLANNED)
        return 2 * delivery.payload
      },
      { ...options, concurrency: 8 },
    ),
    flow.work((run, script) => play(actor, queues, run, script), {
      ...options,
      onFailure,
      concurrency: actor.name.startsWith('finisher') ? 64 : random.pick([1, 16]),
    }),
  ]
}

async function play(actor: Actor, { double, flow }: Queues, run: Run, script: Script): Promise<string[]> {
  assert(double && flow)
  const trail = [...script.trail]
  const keep = (got: unknown) => trail.push(`${got}`)
  const closure = (name: ClosureName) => closureOf(actor, run.id, name, [...trail])
  const inline = (name: ClosureName) => run.do(name, closure(name), PATIENT).then(keep)
  const message = async () => keep(assertEqual(await run.step('message', double, 21), 42))
  const map = async (first: number, concurrency?: number) =>
    keep(assertEqual(await run.map('map', double, [first, 2], { concurrency }), [2 * first, 4]))
  const acts: Record<Act, (rest: readonly Act[]) => unknown> = {
    async chain() {
      for (let left = 3; left > 0; left--) await inline('quick')
    },
    slow: () => inline('slow'),
    parallel: () => Promise.all([inline('quick').then(() => inline('quick')), inline('slow'), message()]),
    race: () => Promise.race([inline('slow'), run.sleep('limit', 60).then(() => keep('late'))]),
    flaky: () => inline('flaky'),
    fragile: () => inline('fragile'),
    map: () => map(1, 1),
    fragileMap: () => map(FRAGILE),
    child: () => run.step('child', flow, { acts: ['fragile'], trail: [] }).then(keep),
    async sleep() {
      const until = run.now() + 50
      await run.sleepUntil('sleep', until)
      assert(run.now() >= until && run.changed('sleep'))
    },
    async receive() {
      for (let left = 3; left > 0; left--) keep(`value ${(await run.receive('value', { timeoutMs: 500 })) ?? 'none'}`)
    },
    approval: () => Promise.all([run.waitFor('approval', { timeoutMs: 2_000 }).then(keep, keep), inline('fragile')]),
    undo: () => run.undo('undo', closure('undo'), PATIENT),
    restart: (rest) => run.restart({ acts: rest, trail }),
  }
  for (const [index, act] of script.acts.entries()) {
    keep(`${act} ${run.now()} ${run.uuid().slice(0, 8)}`)
    await acts[act](script.acts.slice(index + 1))
  }
  return trail
}

/** A flaky closure gets another attempt when it fails. A fragile one fails its run. */
type ClosureName = 'quick' | 'slow' | 'flaky' | 'fragile' | 'undo'

function closureOf(actor: Actor, run: string, name: ClosureName, trail: string[]) {
  const { random, plan } = actor
  return async ({ id, attempt, emit }: DoContext): Promise<string> => {
    const result = `${actor.name}/${actor.nextNumber()}`
    actor.note({ type: 'attempted', run, name, id, attempt, trail, result })
    emit('first')
    if (name !== 'quick') await sleep(name === 'slow' ? 40 + random.below(plan.workMs + 40) : random.span(100))
    if (name === 'flaky' && random.chance(0.5)) throw new Error(PLANNED)
    if (name === 'fragile' && random.chance(0.5)) throw new NonRetryableError(PLANNED)
    emit('last')
    return result
  }
}

function assertEqual<T>(got: T, expected: T): T {
  assert.deepStrictEqual(got, expected)
  return got
}
