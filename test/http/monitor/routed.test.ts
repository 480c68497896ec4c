/** The monitor shows the failures of a queue whose dead letters lie in another queue. */
import { expect, it } from 'vitest'
import { headersOfOrigin } from '../../../src/contract/origin.js'
import { MINUTE_MS, watchMemory } from '../../support/http/monitor/rig.js'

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

it('says "at least" of letters that it has not all read', async () => {
  const { summaryOf } = await setUp(40)
  expect(await summaryOf('orders')).toMatchObject({
    findings: [{ sentence: expect.stringMatching(/^At least 25 messages died\. /) }],
    routed: [{ count: 25, isCut: true }],
  })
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

it('gives the metrics one finding, so that one trouble raises one alert', async () => {
  const { monitor, awaiting } = await setUp(3)
  const { queues } = await awaiting(monitor.scrape())
  expect(queues.map(({ reading }) => reading?.findings.length)).toEqual([0, 1])
})

it('makes no request for these findings', async () => {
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
