/** One rule judges failing work. So a queue, a `run.do` and a `run.step` get one verdict, which stays for as long as their load lasts. */
import { memoryBackend } from 'millrace/memory'
import { aroundEach, describe, expect, it } from 'vitest'
import { diagnoseWorkflow } from '../../src/diagnosis/workflow-findings.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { DAY, on, range } from '../support/workflow/world.ts'

aroundEach(onFakeClock)

const [SECOND, MINUTE, HOUR] = [1_000, 60_000, 3_600_000]
const [WARM_UP, LOOKS, BETWEEN_LOOKS] = [30, 12, 5]

const verdictOf = (findings) =>
  findings.some(({ severity }) => severity !== 'note') ? 'failing' : (findings[0]?.severity ?? 'healthy')

/** The same calls fail in each play, and they come in no order. */
const chanceOf = (number, attempt) => Math.abs(Math.sin(number * 12.9898 + attempt * 78.233) * 43_758.5453) % 1

/** Starts the workers of a `run.do` and of a `run.step`. `around` builds the function around the step. */
function serve(world, call, backoffMs, around = (_, step, number) => step(number)) {
  const options = { ...world.quiet, handleSignals: false, concurrency: 100 }
  const retry = { baseMs: backoffMs, maxMs: Math.max(backoffMs, MINUTE) }
  const task = world.task(undefined, { maxDeliveries: 25, onWarning() {} })
  void task.runWorker(({ payload, attempt }) => call(payload, attempt), { ...options, retry })
  const flowOf = (stepOf) => {
    const flow = world.flow(undefined, { checkMs: MINUTE, onWarning() {} })
    void flow.runWorker((run, number) => around(run, stepOf(run, task), number), options)
    return flow
  }
  const flows = [
    flowOf((run) => (n) => run.do('ship', ({ attempt }) => call(n, attempt), { maxDeliveries: 25, retry })),
    flowOf((run) => (n) => run.step('ship', task, n)),
  ]
  return {
    task,
    start: (number) => Promise.all(flows.map((flow) => flow.start(number))),
    async verdicts() {
      const all = await Promise.all([
        task.diagnose(),
        ...flows.map(({ name }) => diagnoseWorkflow(world.backend, name)),
      ])
      return all.map(verdictOf).join(' ')
    },
  }
}

/** Resolves to all verdicts that differ, each as those of the queue, the closure and the step. */
async function watch({ start, verdicts }, everyMs) {
  const looks: Promise<string>[] = []
  for (const number of range(WARM_UP + (LOOKS + 1) * BETWEEN_LOOKS)) {
    await start(number).then(() => pass(everyMs))
    if (number >= WARM_UP && looks.length < LOOKS && number % BETWEEN_LOOKS === 0) looks.push(verdicts())
  }
  return [...new Set(await Promise.all(looks))]
}

const thrice = (verdict) => [`${verdict} ${verdict} ${verdict}`]
const failOnce = (share) => async (number, attempt) => {
  if (attempt === 1 && chanceOf(number, attempt) < share) throw new Error('try again')
}
const failAnew = (share) => async (number, attempt) => {
  if (chanceOf(number, attempt) < share) throw new Error('no stock')
}

describe.each([
  ['ten a second', 100],
  ['one in 20 s', 20 * SECOND],
])('at %s', (_, everyMs) => {
  it.each([
    ['healthy', 'one call in ten fails once', SECOND, failOnce(0.1)],
    ['healthy', 'one call in ten fails once', HOUR, failOnce(0.1)],
    ['healthy', 'one call in four fails once', HOUR, failOnce(0.25)],
    ['failing', 'nine calls in ten fail', HOUR, failAnew(0.9)],
    ['failing', 'all calls fail', SECOND, failAnew(1)],
    ['failing', 'all calls fail', HOUR, failAnew(1)],
  ])('work is %s if %s, with a backoff of %i ms', (verdict, __, backoffMs, call) =>
    on(memoryBackend(), async (world) => {
      expect(await watch(serve(world, call, backoffMs), everyMs)).toEqual(thrice(verdict))
    }),
  )
})

describe.each([
  ['before a long sleep', (run, step, number) => step(number).then(() => run.sleep('nap', DAY))],
  ['after a sleep', (run, step, number) => run.sleep('nap', 15 * SECOND).then(() => step(number))],
])('a step %s', (_, around) => {
  it.each([
    ['healthy', 0.1],
    ['failing', 1],
  ])('is %s if a share of %d fails', (verdict, share) =>
    on(memoryBackend(), async (world) => {
      expect(await watch(serve(world, failOnce(share), HOUR, around), SECOND)).toEqual(thrice(verdict))
    }),
  )
})

it('work is healthy if its few failures come at once, and its successes take long', () =>
  on(memoryBackend(), async (world) => {
    const call = (number, attempt) => failOnce(0.1)(number, attempt).then(() => pass(20 * SECOND))
    expect(await watch(serve(world, call, HOUR), SECOND)).toEqual(thrice('healthy'))
  }))

it('a bug is a note from its first call, and no longer once other work succeeds', () =>
  on(memoryBackend(), async (world) => {
    const { start, verdicts } = serve(world, async (number) => number || undefined.ship, 5 * MINUTE)
    await start(0).then(() => pass(10 * SECOND))
    expect([await verdicts()]).toEqual(thrice('note'))
    await start(1).then(() => pass(10 * SECOND))
    expect([await verdicts()]).toEqual(thrice('healthy'))
  }))

it('work that keeps failing is a note while it is little, and a warning when it piles up', () =>
  on(memoryBackend(), async (world) => {
    const call = async (number) => number % 4 > 0 || Promise.reject(new Error('no address'))
    const { start, verdicts } = serve(world, call, SECOND)
    const play = async (numbers) => {
      for (const number of numbers) await start(number).then(() => pass(10 * SECOND))
      return [await verdicts()]
    }
    expect(await play(range(8))).toEqual(thrice('note'))
    expect(await play(range(48))).toEqual(thrice('failing'))
  }))

it.each([
  ['healthy', 0.1],
  ['failing', 1],
])('one run with a map is %s if a share of %d of its inputs fails', (verdict, share) =>
  on(memoryBackend(), async (world) => {
    const { task } = serve(world, failOnce(share), HOUR)
    const flow = world.flow((run) => run.map('ship', task, range(200)), { checkMs: MINUTE })
    await flow.start(null).then(() => pass(MINUTE))
    expect(verdictOf(await diagnoseWorkflow(world.backend, flow.name))).toBe(verdict)
  }),
)
