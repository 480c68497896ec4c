/** The advice for a run takes several reads, and the run goes on between them. That must not make a healthy run look broken. */
import { memoryBackend } from 'millrace/memory'
import { aroundEach, expect, it } from 'vitest'
import { adviseOnRun } from '../../src/diagnosis/run-advice.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { on, range, viewOf, type World, wait } from '../support/workflow/world.ts'

aroundEach(onFakeClock)

const task = (world: World) => world.task(() => wait(7))
const child = (world: World) => world.flow((run) => run.sleep('nap', 7))

const RUNS = {
  'a map': [task, (run, rows) => run.map('rows', rows, range(200))],
  'a map with a concurrency': [task, (run, rows) => run.mapSettled('rows', rows, range(30), { concurrency: 1 })],
  'a map of child runs': [child, (run, rows) => run.map('rows', rows, range(30), { concurrency: 2 })],
  'a loop of single steps': [
    task,
    async (run, rows) => {
      for (const row of range(30)) await run.step('row', rows, row)
    },
  ],
} as const

/** A view of the store in which each call takes a millisecond. */
const distant = (store) => viewOf(store, (_, call) => wait(1).then(call))

it.each(Object.keys(RUNS))('the advice for %s that is healthy is always to wait', (name) => {
  const store = memoryBackend()
  return on(distant(store), async (world) => {
    const [targetOf, work] = RUNS[name]
    const rows = targetOf(world)
    const flow = world.flow((run) => work(run, rows))
    await flow.start(null, { id: 'r' })
    const remedies = new Set<string>()
    for (;;) {
      const { status, advice } = await adviseOnRun(world.backend, flow.name, 'r')
      if (status?.end) break
      remedies.add(advice.remedy.text)
    }
    expect(remedies.size).toBeGreaterThan(0)
    expect([...remedies].filter((text) => !text.startsWith('Wait') || text.includes('fail'))).toEqual([])
  })
})

it('the advice announces a failure if the message of a step was purged', () =>
  on(memoryBackend(), async (world) => {
    const rows = world.task()
    const flow = world.flow((run) => run.step('row', rows, null), { checkMs: 60_000 })
    await flow.start(null, { id: 'r' }).then(() => pass(1))
    await rows.purge()
    const { remedy } = (await adviseOnRun(world.backend, flow.name, 'r')).advice
    expect(remedy.text).toBe('Wait. The run counts that message as failed when it next checks its messages.')
  }))

it('the advice for a run that has not begun asks for a worker once its start has waited for some seconds', () =>
  on(memoryBackend(), async (world) => {
    const flow = world.flow()
    await flow.start(null, { id: 'r' }).then(() => pass(6_000))
    const { remedy } = (await adviseOnRun(world.backend, flow.name, 'r')).advice
    expect(remedy.text).toBe(`Start a worker for workflow ${flow.name}.`)
  }))
