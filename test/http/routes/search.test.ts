import { describe, expect, it, vi } from 'vitest'
import { layOut } from '../../../src/page/text/json.ts'
import { Scan } from '../../../src/steering/scan.ts'
import { refusal } from '../../support/http/client.ts'
import { bury, idsOf, LOCAL_STORES, operatorOf, storeOf, times } from '../../support/http/routes/operator.ts'
import { queueOn } from '../../support/queues.ts'

describe.each(LOCAL_STORES)('a search on %s', (kind) => {
  function setUp() {
    const backend = storeOf(kind)
    const operator = operatorOf(backend)
    async function searchAll(text: string) {
      const path = `/queues/q/search?text=${encodeURIComponent(text)}`
      const steps = [await operator.ask(path)]
      while (steps.at(-1).next) steps.push(await operator.ask(`${path}&after=${steps.at(-1).next}`))
      return { steps, ids: idsOf(steps.flatMap(({ messages }) => messages)) }
    }
    return { queue: queueOn(backend, {}, 'q'), searchAll, ...operator }
  }

  it('finds JSON as the dashboard shows it, and as another language has stored it', async () => {
    const { ask, searchAll } = setUp()
    const tight = '{"customer":"c31","name":"Lee, Ann","items":[1,2]}'
    await ask('/queues/q/push', `{"id":"tight","payload":${tight}}`)
    const loose = '{"customer": "c31", "name": "Lee, Ann", "items": [1, 2]}'
    await ask('/queues/q/push', { id: 'loose', payloadBase64: btoa(loose) })
    await ask('/queues/q/push', { id: 'other', payload: { customer: 'c310', name: 'Lee,Ann' } })
    const shown = layOut(tight).reduce((all, { text }) => all + text, '')
    for (const text of ['"customer": "c31"', '  "customer": "c31",', '"customer":"c31"', shown, 'Lee, Ann'])
      expect((await searchAll(text)).ids, text).toEqual(['tight', 'loose'])
  })

  it('goes on after a full answer, and finds each message once', async () => {
    const { queue, searchAll, call } = setUp()
    await bury(queue, ['needle'])
    await queue.enqueueAll(times(450, (at) => ({ id: `m${at}`, payload: at % 2 ? 'hay' : 'needle' })))
    const { steps, ids } = await searchAll('needle')
    expect(ids).toEqual(['d0', ...times(225, (at) => `m${2 * at}`)])
    expect(steps.map(({ messages }) => messages.length)).toEqual([100, 100, 26])
    expect(steps.at(-1)).toMatchObject({ searched: 451, total: 451 })
    expect(await call(`/queues/q/search?text=hay&after=${steps[0].next}`)).toMatchObject(refusal(400, 'INVALID_OPTION'))
  })

  it('goes on where its scan was spent, and reads the newest dead letters first', async () => {
    const { queue, searchAll } = setUp()
    await bury(
      queue,
      times(400, (at) => (at === 200 || at === 399 ? 'needle' : 'hay')),
    )
    vi.spyOn(Scan.prototype, 'isSpent', 'get').mockImplementation(function (this: Scan) {
      return this.messages >= 50
    })
    const { steps, ids } = await searchAll('needle')
    expect(ids).toEqual(['d399', 'd200', 'd399'])
    expect(steps.at(-1)).toMatchObject({ searched: 400, total: 400 })
  })
})
