/** A worker dies at each of its store calls in turn, while it carries out a retry with `step`. */
import { NonRetryableError, type Run, Task, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { inVirtualTime, viewOf, type World } from '../../support/workflow/world.ts'

/** Resolves to whether the worker has reached its call number `fatalCall`. */
async function retryWithCrash(world: World, fatalCall: number, isCallStored: boolean): Promise<boolean> {
  const log: string[] = []
  let [isRepaired, isDead, calls] = [false, false, 0]
  const backend = viewOf(world.backend, async (_, call) => {
    if (!isDead && ++calls !== fatalCall) return call()
    if (!isDead && isCallStored) void call()
    isDead = true
    return new Promise(() => {})
  })
  const save = world.task<string, unknown>(({ payload }) =>
    payload.startsWith('bad') && !isRepaired ? Promise.reject(new NonRetryableError('no')) : log.push(payload),
  )
  const report = world.task<number, number>(({ payload }) => log.push(`report ${payload}`))
  const workWith = (to: { save: typeof save; report: typeof report }) => async (run: Run) => {
    const ends = await run.mapSettled('rows', to.save, ['ada', 'bad bob', 'cy', 'bad dee'], { concurrency: 1 })
    const failed = ends.filter(({ state }) => state !== 'done').length
    await run.do('invoice', () => log.push('invoice'))
    await run.do('charge', () => log.push('charge') && Promise.reject(new NonRetryableError('no'))).catch(() => {})
    await run.step('report', to.report, failed)
    if (failed > 0) throw new Error('some rows have failed')
  }
  const imports = world.flow<unknown, void>()
  const stop = world.deploy(imports, workWith({ save, report }))
  await imports.start(null, { id: 'r' }).then(() => imports.outcome('r'))
  await stop()
  log.length = 0
  isRepaired = true

  await imports.retry('r', { step: 'rows', repeat: ['report'] })
  const mortal = new Workflow<unknown, void>(imports.name, { backend, leaseMs: 1_000, onWarning() {} })
  const [mortalSave, mortalReport] = [save, report].map(({ name }) => new Task(name, { backend }))
  world.deploy(mortal, workWith({ save: mortalSave, report: mortalReport } as never))
  await imports.outcome('r', { timeoutMs: 500 })
  const hasCrashed = isDead
  world.deploy(imports, workWith({ save, report }))
  expect((await imports.outcome('r')).state, `call ${fatalCall}`).toBe('done')
  expect(log, `call ${fatalCall}`).toEqual(['bad bob', 'bad dee', 'report 0'])
  return hasCrashed
}

it.each([
  ['before', false],
  ['after', true],
])(
  'after a crash %s any store call, exactly the failed inputs and the steps in repeat run again',
  async (_, isCallStored) => {
    let [fatalCall, hasCrashed] = [0, true]
    while (hasCrashed)
      await inVirtualTime(async (world) => {
        hasCrashed = await retryWithCrash(world, ++fatalCall, isCallStored)
      })
    expect(fatalCall).toBeGreaterThan(10)
  },
)
