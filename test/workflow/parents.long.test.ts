/** The place of a run that waits for child runs. `cases/parents.ts` has the rules that each backend must keep. */
import { type Run, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { inVirtualTime, range, until, untilStep, viewOf, wait } from '../support/workflow/world.ts'

const HOUR = 3_600_000
const ONE_FOR_EACH_KEY = { perKey: { concurrency: 1 } }

it('a parent keeps its place while its child is delayed, and while the child waits for a key of its own', () =>
  inVirtualTime(async ({ flow, note, log }) => {
    const tree: Workflow<null, unknown> = flow<null, unknown>(async (run) => {
      if (run.id === 'blocker') return run.sleep('nap', 3 * HOUR)
      if (run.id !== 'r') return run.do('work', note(run.id === 'next' ? 'next' : 'child'))
      await run.step('delayed', tree, null, { delayMs: HOUR })
      await run.step('of another key', tree, null, { key: 'b' })
      return run.do('work', note('parent'))
    }, ONE_FOR_EACH_KEY)
    await tree.start(null, { id: 'blocker', key: 'b' })
    for (const id of ['r', 'next']) await tree.start(null, { id, key: 'a' })
    await tree.outcome('next')
    expect(log).toEqual(['child', 'child', 'parent', 'next'])
  }))

it('a child that restarts, or that fails and has an undo, lets no other run of its key in', () =>
  inVirtualTime(async ({ flow, note, log }) => {
    const tree: Workflow<string, unknown> = flow<string, unknown>(async (run, name) => {
      await run.do('work', note(name))
      if (name === 'child') return run.restart('child again')
      if (name === 'child again') {
        run.undo('undo', note('undo'))
        throw new Error('down')
      }
      if (name === 'parent') await run.step('child', tree, 'child').catch(() => run.do('after', note('after')))
    }, ONE_FOR_EACH_KEY)
    for (const id of ['parent', 'next']) await tree.start(id, { id, key: 'a' })
    await tree.outcome('next')
    expect(log).toEqual(['parent', 'child', 'child again', 'undo', 'after', 'next'])
  }))

it('a place goes to a descendant behind another workflow, and comes back', () =>
  inVirtualTime(async ({ flow, note, log }) => {
    const between: Workflow<null, unknown> = flow<null, unknown>((run) => run.map('back', tree, ['x', 'y']))
    const tree: Workflow<string, unknown> = flow<string, unknown>(async (run, name) => {
      if (name === 'parent') await run.step('between', between, null)
      return run.do('work', note(name))
    }, ONE_FOR_EACH_KEY)
    for (const id of ['parent', 'next']) await tree.start(id, { id, key: 'a' })
    await tree.outcome('next')
    expect(log).toEqual(['x', 'y', 'parent', 'next'])
  }))

it.each([ONE_FOR_EACH_KEY.perKey, { concurrency: 2 }])('parents of two keys that need each other go on: %o', (perKey) =>
  inVirtualTime(async ({ flow, ticketsOf }) => {
    const warnings: string[] = []
    const work = (run: Run, key: string | null) =>
      key ? run.sleep('nap', 10).then(() => run.step('child', tree, null, { key })) : run.sleep('nap', 10)
    const tree: Workflow<string | null, unknown> = flow(work, {
      perKey,
      onWarning: ({ code }) => warnings.push(code),
    })
    const ids = range(4).flatMap((n) => [`a${n}`, `b${n}`])
    for (const id of ids) await tree.start(id < 'b' ? 'b' : 'a', { id, key: id.charAt(0) })
    for (const id of ids) expect((await tree.outcome(id, { timeoutMs: 60_000 })).state).toBe('done')
    expect(new Set(warnings)).toEqual(new Set(['MILLRACE_PLACE_LENT']))
    expect(await ticketsOf(tree)).toEqual({ queued: 0, placed: 0 })
  }),
)

it.each([
  ['its own key', undefined],
  ['another key', 'c'],
])('a large map of children with %s keeps no other key out', (_, key) =>
  inVirtualTime(async ({ flow, log }) => {
    const work = (run: Run) =>
      run.id === 'r'
        ? run.map('children', tree, Array(24).fill(null), key ? { key } : {})
        : run.do('work', () => log.push(run.id) && wait(1_000).then(() => null))
    const tree: Workflow<null, unknown> = flow(work, { perKey: { concurrency: 10 }, limits: { maxRunning: 3 } })
    await tree.start(null, { id: 'r', key: 'a' })
    await until(() => log.length > 6)
    const before = log.length
    await tree.start(null, { id: 'ben', key: 'b' })
    await tree.outcome('ben')
    expect(log.indexOf('ben') - before).toBeLessThanOrEqual(3)
    expect((await tree.outcome('r')).state).toBe('done')
  }),
)

it('the children of a map use all places, also that of their parent', () =>
  inVirtualTime(async ({ flow }) => {
    const work = (run: Run) =>
      run.id === 'r' ? run.map('children', tree, Array(9).fill(null)) : run.sleep('nap', HOUR).then(() => null)
    const tree: Workflow<null, unknown> = flow(work, { perKey: { concurrency: 3 } })
    await tree.start(null, { id: 'r', key: 'a' })
    await untilStep(tree, 'children')
    await tree.outcome('r')
    expect((await tree.status('r'))?.endedAt).toBe(3 * HOUR)
  }))

it.each(range(12))(
  'a place comes back to the parent, although its next holder is cancelled: offers take %i calls',
  (calls) =>
    inVirtualTime(async ({ backend: store, deploy, task, note, log }) => {
      // Only an offer is enqueued outside an ack. So the sweep moves the offer past the cancel.
      const backend = viewOf(store, (verb, call) => wait(verb === 'enqueue' ? 5 * calls : 5).then(call))
      const quick = task(() => wait(500), { backend })
      const tree: Workflow<string, unknown> = new Workflow('tree', { backend, limits: { maxRunning: 1 } })
      deploy(tree, async (run, name) => {
        if (name === 'loser') return run.waitFor('never')
        if (name === 'child') return Promise.race([run.step('quick', quick, null), run.step('loser', tree, 'loser')])
        if (name === 'parent') await run.step('child', tree, 'child')
        return run.do('work', note(name))
      })
      for (const id of ['parent', 'next']) await tree.start(id, { id })
      await tree.outcome('next')
      expect(log).toEqual(['parent', 'next'])
    }),
)
