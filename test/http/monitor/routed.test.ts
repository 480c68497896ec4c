/** The monitor shows the failures of a queue whose dead letters lie in another queue. */
import { expect, it } from 'vitest'
import { headersOfOrigin } from '../../../src/contract/reserved/origin.ts'
import { MINUTE_MS, watchMemory } from '../../support/http/monitor/rig.ts'

const letterOf = (queue: string, more = {}) => ({
  headers: { ...headersOfOrigin({ queue, id: 'a', reason: 'Error: no funds', attempts: 3 }), ...more },
})

async function setUp(letters: number, home = 'orders') {
  const rig = watchMemory()
  await rig.make('orders')
  const refused = await rig.make('refused')
  await refused.add(letters, letterOf(home))
  return { ...rig, refused }
}

it('names the letters of each first queue, until they are gone', async () => {
  const { make, refused, summaryOf, monitor, pass } = await setUp(18)
  await make('mails')
  await refused.add(1, letterOf('mails'))
  const sentence =
    '18 messages died, the latest 0 s ago. The dead letters are in "refused". Most often: Error: no funds'
  const shown = {
    findings: [
      { code: 'failing', severity: 'warning', sentence, remedy: { action: { verb: 'dead', queue: 'orders' } } },
    ],
    routed: [{ queue: 'refused', count: 18, isCut: false }],
  }
  expect([await summaryOf('orders'), await monitor.history('orders')]).toMatchObject([shown, shown])
  expect(await summaryOf('mails')).toMatchObject({ routed: [{ count: 1 }] })
  pass(10 * MINUTE_MS)
  expect((await summaryOf('orders')).findings).toMatchObject([{ severity: 'note' }])
  await refused.finish(19)
  pass(2_000)
  expect((await summaryOf('orders')).findings).toEqual([])
})

it('warns of a new letter behind an old one', async () => {
  const { refused, summaryOf, pass } = await setUp(1)
  pass(10 * MINUTE_MS)
  await refused.add(1, letterOf('orders'))
  expect((await summaryOf('orders')).findings).toMatchObject([
    { severity: 'warning', sentence: expect.stringContaining('the latest 0 s ago') },
  ])
})

it('warns of a new letter behind more old ones than it reads', async () => {
  const { refused, summaryOf, pass } = await setUp(40)
  pass(10 * MINUTE_MS)
  await refused.add(1, letterOf('orders'))
  expect((await summaryOf('orders')).findings).toMatchObject([{ severity: 'warning' }])
})

it('counts the letters of a queue behind any number of others', async () => {
  const { make, refused, summaryOf } = await setUp(260)
  await make('mails')
  await refused.add(40, letterOf('mails'))
  expect(await summaryOf('mails')).toMatchObject({
    findings: [{ code: 'failing', sentence: expect.stringMatching(/^40 messages died, the latest 0 s ago\./) }],
    routed: [{ count: 40, isCut: false }],
  })
  expect(await summaryOf('orders')).toMatchObject({ routed: [{ count: 260, isCut: false }] })
  expect(await summaryOf('refused')).toMatchObject({ routedFrom: ['orders', 'mails'] })
})

it.each([3, 99])('finds the letters behind %i ordinary messages', async (ordinary) => {
  const { refused, summaryOf } = await setUp(0)
  await refused.add(ordinary)
  await refused.add(5, letterOf('orders'))
  expect(await summaryOf('orders')).toMatchObject({ findings: [{ code: 'failing' }], routed: [{ count: 5 }] })
})

it('answers while it counts, and calls no queue healthy until it has read all letters', async () => {
  const { make, refused, backend, monitor, awaiting, pass } = await setUp(100)
  await Promise.all([make('mails'), make('sound')])
  await refused.add(1, letterOf('mails'))
  const slow = backend.inject({ verb: 'list', kind: 'hold-reply', nth: 4 })
  const codes = async () =>
    (await awaiting(monitor.overview())).queues.map(({ findings }) => findings.map(({ code }) => code))
  expect(await codes()).toEqual([['unchecked'], ['failing'], ['failing'], ['unchecked']])
  slow.release()
  pass(2_000)
  expect(await codes()).toEqual([['failing'], ['failing'], ['failing'], []])
})

it('does not wait for the count of very many letters', async () => {
  const { backend, summaryOf } = await setUp(5_001)
  const slow = backend.inject({ verb: 'list', kind: 'hold-reply', nth: 4 })
  expect(await summaryOf('orders')).toMatchObject({ routed: [{ isCut: true }] })
  slow.release()
})

it('reads a large holder again only after a change', async () => {
  const { refused, summaryOf, countOf, pass } = await setUp(100)
  await summaryOf('orders')
  const lists = countOf('list')
  pass(2_000)
  await summaryOf('orders')
  expect(countOf('list')).toBe(lists)
  await refused.add(1, letterOf('orders'))
  pass(2_000)
  expect(await summaryOf('orders')).toMatchObject({ routed: [{ count: 101 }] })
})

it.each([
  ['holds a letter', (refused) => refused.hold(1)],
  ['has failed on the only letter', (refused) => refused.kill('no mail server')],
])('still shows the failures while a worker of the other queue %s', async (_, work) => {
  const { refused, codesOf } = await setUp(1)
  await work(refused)
  expect(await codesOf('orders')).toEqual(['failing'])
})

it('does not take a row that was set aside for a failed message', async () => {
  const { refused, codesOf } = await setUp(0)
  await refused.add(1, letterOf('orders', { 'millrace-part': '1' }))
  expect(await codesOf('orders')).toEqual([])
})

it('gives the metrics the finding too, so that an alert names the queue that fails', async () => {
  const { monitor, awaiting } = await setUp(3)
  const { queues } = await awaiting(monitor.scrape())
  expect(queues.map(({ reading }) => reading?.findings.length)).toEqual([1, 1])
})

it('makes no request for the findings of a few letters', async () => {
  const callsOfPolls = async (home: string) => {
    const { monitor, backend, pass } = await setUp(18, home)
    for (let poll = 0; poll < 30; poll += 1) {
      await monitor.overview()
      pass(2_000)
    }
    const counts = {}
    for (const verb of backend.calls.filter((each) => each !== 'close')) counts[verb] = (counts[verb] ?? 0) + 1
    return counts
  }
  const calls = await callsOfPolls('orders')
  expect(calls).toEqual(await callsOfPolls('a queue of another store'))
  expect(calls).toEqual({ stats: 60, settings: 4, list: 4 })
})
