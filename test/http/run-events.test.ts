import { InvalidOptionError, json } from 'millrace'
import { type DashboardOptions, dashboard, runEvents } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { workOn } from '../support/diagnosis/shop.ts'
import { memoryQueue } from '../support/queues.ts'
import { until } from '../support/wait.ts'

/** The run `r` fails once, emits a value, and waits. The dashboard lacks its codec. */
async function startAgent(options: Partial<DashboardOptions> = {}) {
  const backend = memoryBackend()
  const open = () => new Workflow('agent', { backend, codec: { ...json(), name: 'own' } })
  const agent = open()
  workOn(open(), async (run) => {
    const think = ({ attempt, emit }) => (attempt === 1 ? JSON.parse('sesame') : emit('sesame\n\nid: 0'))
    await run.do('think', think, { retry: { baseMs: 0 } })
    return run.waitFor('approval')
  })
  await agent.start('', { id: 'r' })
  const ops = dashboard({ backend, authorize: () => true, ...options })
  onTestFinished(ops.close)
  const route = (id: string, init?: RequestInit) =>
    ops.fetch(new Request(`http://localhost/workflows/agent/run-events?id=${id}`, init))
  const own = (id: string, init?: RequestInit) =>
    runEvents(agent, id, new Request('http://localhost/', init), { maxWaiters: options.maxWaiters })
  return { agent, route: { get: route, close: ops.close }, runEvents: { get: own, close: () => agent.close() } }
}

async function eventsOf(response: Response) {
  const events = (await response.text()).matchAll(/^id: (\d+)\ndata: (.*)\n\n/gm)
  return [...events].map(([, id, data]) => ({ id, ...JSON.parse(data) }))
}

const withLastId = (id: string) => ({ headers: { 'last-event-id': id } })

describe.each(['route', 'runEvents'] as const)('%s', (door) => {
  it('follows a run to its end, goes on after an event, and then stops the client', async () => {
    const {
      agent,
      [door]: { get },
    } = await startAgent()
    const live = await get('r')
    expect(live.headers.get('content-type')).toBe('text/event-stream')
    await agent.send('r', 'approval', 'yes')
    const events = await eventsOf(live)
    expect(events.map(({ type }) => type).join(' ')).toBe(
      'step-began attempt-ended value step-ended step-began step-ended run-ended',
    )
    expect(JSON.stringify(events[2].value)).toMatch(/sesame.*id: 0/)
    expect(await eventsOf(await get('r', withLastId(events[2].id)))).toEqual(events.slice(3))
    expect((await get('r', withLastId(events.at(-1).id))).status).toBe(204)
  })

  it('refuses an unknown run, an empty id and a bad header', async () => {
    const { get } = (await startAgent())[door]
    const answers = await Promise.all([get('typo'), get(''), get('r', withLastId('-1')), get('r', { method: 'HEAD' })])
    expect(answers.map(({ status }) => status)).toEqual([404, 400, 400, 200])
  })

  it('ends at a close, and lets an EventSource try again', async () => {
    const { get, close } = (await startAgent())[door]
    const reading = (await get('r', withLastId('999999'))).text()
    await close()
    expect(await reading).toMatch(/^event: end\n.*ERR_MILLRACE_CLOSED/m)
    expect(await (await get('r', { headers: { accept: 'text/event-stream' } })).text()).toMatch(/^retry: /)
  })
})

it.each(['route', 'runEvents'] as const)('%s counts as a waiter until its client leaves', async (door) => {
  const { get } = (await startAgent({ maxWaiters: 1 }))[door]
  const first = await get('r', withLastId('999999'))
  expect((await get('r')).status).toBe(429)
  await first.body?.cancel()
  await until('the place is free', async () => (await get('r')).status === 200)
})

it('runEvents refuses stream 1,001, unless maxWaiters allows it', async () => {
  const { agent } = await startAgent()
  const get = (options = {}) => runEvents(agent, 'r', new Request('http://localhost/', withLastId('999999')), options)
  await Promise.all(Array.from({ length: 1_000 }, () => get()))
  expect([(await get()).status, (await get({ maxWaiters: Number.MAX_SAFE_INTEGER })).status]).toEqual([429, 200])
  await agent.close()
})

it('hides values and quotes with hidePayloads', async () => {
  const { agent, route } = await startAgent({ hidePayloads: true })
  await agent.send('r', 'approval', 'sesame')
  const events = await eventsOf(await route.get('r'))
  expect(events.slice(1, 3)).toMatchObject([{ reason: 'SyntaxError: (hidden)' }, { type: 'value' }])
  expect(JSON.stringify(events)).not.toContain('sesame')
})

it("refuses a queue, Node's request, and a bad limit", async () => {
  const { agent } = await startAgent()
  await expect(runEvents(memoryQueue().queue, 'r', new Request('http://localhost/'))).rejects.toThrow('a Workflow')
  await expect(runEvents(agent, 'r', { url: '/', headers: {} })).rejects.toThrow(InvalidOptionError)
  await expect(runEvents(agent, 'r', new Request('http://localhost/'), { maxWaiters: 0 })).rejects.toThrow('maxWaiters')
})

it('runEvents sends no error of a closure, but the dashboard does', async () => {
  const { agent, route, runEvents } = await startAgent()
  await agent.send('r', 'approval', 'yes')
  const [forOperator, forUser] = await Promise.all([route, runEvents].map(async ({ get }) => eventsOf(await get('r'))))

  expect(forOperator[1]).toMatchObject({ type: 'attempt-ended', reason: expect.stringContaining('sesame') })
  expect(forUser[1]).toEqual({ ...forOperator[1], reason: undefined })
})

it('runEvents tells an EventSource of an unknown run, and then stops it', async () => {
  const { get } = (await startAgent()).runEvents
  const response = await get('typo', { headers: { accept: 'text/event-stream' } })

  expect(await response.text()).toBe('id: end\ndata: {"type":"run-ended","state":"unknown"}\n\n')
  expect((await get('typo', withLastId('end'))).status).toBe(204)
})
