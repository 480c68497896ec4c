/** Races between starts with `ifExists: 'keepOpen'`, in which each store call has a seeded random delay. */
import { type Run, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { inVirtualTime, range, untilStep, viewOf, type World, wait } from '../support/workflow/world.ts'

const KEEP_OPEN = { id: 'r', ifExists: 'keepOpen' } as const

/** Returns a function that opens the workflow as another process with a slow connection does. */
function slowProcesses({ backend, name }: World, seed: number) {
  const workflow = name('order')
  let state = seed
  const pause = () => {
    state = (state * 48_271) % 2_147_483_647
    return wait(state % 4 === 0 ? state % 50 : 1)
  }
  const slow = viewOf(backend, (_, call) => pause().then(call).finally(pause))
  return () => new Workflow<string, void>(workflow, { backend: slow })
}

it.each([
  ['a done run', async () => {}],
  ['a run that a worker is deleting', (order: Workflow<string, void>) => order.delete('r')],
])('after %s, four concurrent starts create one run, and the confirmed start runs', (_, afterEnd) =>
  inVirtualTime(async (world) => {
    const open = slowProcesses(world, 7)
    const [order, ...rivals] = range(5).map(open)
    world.deploy(order, (run: Run, input: string) => run.do('note', world.note(input)).then(() => run.waitFor('go')))
    const confirmed: string[] = []
    for (const round of range(25)) {
      const answers = await Promise.all(rivals.map((rival, n) => rival.start(`${round}/${n}`, KEEP_OPEN)))
      confirmed.push(...answers.flatMap(({ status }, n) => (status === 'enqueued' ? `${round}/${n}` : [])))
      expect(confirmed).toHaveLength(round + 1)
      await order.send('r', 'go')
      await order.outcome('r')
      await afterEnd(order)
    }
    expect(world.log).toEqual(confirmed)
    await Promise.all(rivals.map((rival) => rival.close()))
  }),
)

it('while short runs end all the time, exactly the confirmed starts run', () =>
  inVirtualTime(async (world) => {
    const [order, ...rivals] = range(5).map(slowProcesses(world, 11))
    world.deploy(order, async (run: Run, input: string) => void (await run.do('note', world.note(input))))
    const confirmed: string[] = []
    const clicking = rivals.map(async (rival, n) => {
      for (const click of range(60))
        if ((await rival.start(`${n}/${click}`, KEEP_OPEN)).status === 'enqueued') confirmed.push(`${n}/${click}`)
      await rival.close()
    })
    await Promise.all(clicking)
    await order.outcome('r')
    expect(confirmed.length).toBeGreaterThan(1)
    expect(world.log.toSorted()).toEqual(confirmed.toSorted())
  }))

it('a start is not confirmed while a cancelled start that no worker has seen still holds the id', () =>
  inVirtualTime(async ({ flow, deploy, note, log }) => {
    const order = flow<string, unknown>()
    const work = (run: Run, input: string) => run.do('note', note(input)).then(() => run.waitFor('go'))
    await order.start('first', KEEP_OPEN)
    await untilStep(order, 'go').finally(deploy(order, work))
    await order.cancel('r')
    await order.start('second', KEEP_OPEN)
    await order.cancel('r')
    expect((await order.start('third', KEEP_OPEN)).status).toBe('conflict')
    deploy(order, work)
    await order.outcome('r')
    expect((await order.start('fourth', KEEP_OPEN)).status).toBe('enqueued')
    await order.send('r', 'go').then(() => order.outcome('r'))
    expect(log).toEqual(['first', 'fourth'])
  }))
