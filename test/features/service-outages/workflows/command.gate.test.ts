/** An operator finds an outage, pauses the workflow, and ends the waits, with the commands that the output suggests. */
import { Outage, RetryAfter } from 'millrace'
import { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { millrace, openStore, paste } from '../../../support/cli/in-process.ts'
import { workOn } from '../../../support/diagnosis/shop.ts'
import { until } from '../../../support/wait.ts'
import { all, DAY } from '../../../support/workflow/world.ts'

it('status, why, runs and timeline name an outage, and then the pause', async () => {
  const { url, backend } = await openStore()
  let isDown = true
  const order = workOn(new Workflow('order', { backend, onWarning() {} }), (run) =>
    run.do('save', () => (isDown ? Promise.reject(new Outage('no \u001bdatabase')) : null), { outlastOutages: true }),
  )
  for (let id = 0; id < 60; id += 1) await order.start(null, { id: `o${id}` })
  await until('all wait', async () => (await all(order.list({ outage: true }))).length === 60)
  const out = async (verb: string, ...words: string[]) => (await millrace(verb, url, ...words)).out
  expect(await out('status', '--workflows')).toMatch(
    /60 runs wait out an outage. Step "save" of run "o\d+" .*: Outage: no \\u001bdatabase\n +List: .* --held-by outage .*\n.*millrace resume \S+ order --keep-pause\n$/,
  )
  expect(await out('why', 'order', 'o1')).toMatch(/Step save has waited out an outage .*\n.*no \\u001bdatabase/)
  expect(await out('runs', '--outage')).toMatch(/o59 +running .*outage in save: Outage/)
  expect(await out('timeline', 'order', 'o1')).toContain('Outage in step save: Outage')

  expect(await out('pause', 'order')).toBe('Workflow order is paused.\n')
  expect(await out('status', '--workflows')).toContain('The workflow is paused.')
  expect(await out('retry', 'order', 'o1')).toContain('But the workflow is paused.')
  const why = await out('why', 'order', 'o1')
  expect(why).toMatch(/^Run o1 waits, because its workflow is paused.\n.*database/)
  isDown = false
  expect((await paste(why)).out).toMatch(/^Workflow order is resumed/)
  for (let id = 0; id < 60; id += 1) await order.outcome(`o${id}`)
  expect(await out('status', '--workflows')).toBe('No workflow is in trouble.\n')
})

it('retry ends the wait of one step or of a child run, and resume ends the rest', async () => {
  const { url, backend } = await openStore()
  const calls: string[] = []
  const ask = (name: string) => () => (calls.push(name) <= 3 ? Promise.reject(new RetryAfter(DAY)) : null)
  const child = workOn(new Workflow('child', { backend }), (run) => run.do('ask', ask('child')))
  const order = workOn(new Workflow('order', { backend }), (run) =>
    Promise.all([run.step('child', child, null), run.do('a', ask('a')), run.do('b', ask('b'))]),
  )
  await order.start(null, { id: 'r' })
  const why = async () => (await millrace('why', url, 'order', 'r')).out
  await until('all wait', async () => (await why()).match(/waited out a RetryAfter/g)?.length === 3)
  expect(await paste(await why())).toMatchObject({ code: 0, out: expect.stringContaining('is no longer waiting') })
  await until('b has run', () => calls.length === 4)
  await millrace('retry', url, 'order', 'r', '--step', 'child')
  await until('the child has run', () => calls.length === 5)
  expect((await millrace('resume', url, 'order', '--json')).out).toBe('{"workflow":"order","paused":false,"woken":1}\n')
  await order.outcome('r')
  expect(calls.slice(3)).toEqual(['b', 'child', 'a'])
})

it('pause takes a queue before a workflow of the same name, and no key of a workflow', async () => {
  const { url, backend, queue } = await openStore()
  const workflow = new Workflow('q', { backend })
  await workflow.start(null)
  await millrace('pause', url, 'q')
  expect(await millrace('pause', url, '@workflow/q', '--key', 'k')).toMatchObject({ code: 1, out: '' })
  expect([(await queue.stats()).paused, await workflow.isPaused()]).toEqual([true, false])
})
