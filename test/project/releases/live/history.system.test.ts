/** A release that knows no history shares a queue that has one. */
import { describe, expect, it } from 'vitest'
import { startStores } from '../../../support/releases/stores/stores.js'
import { TODAY } from '../../../support/releases/versions.js'
import { Process } from './process.js'

const { empty } = await startStores()
const UNAWARE = '3bc13bf'
const ALL = { limit: 100_000 }

describe.each(['sqlite', 'redis'] as const)('on %s', (kind) => {
  it(`a worker of ${UNAWARE} loses no message and no log, and the history has all that today's worker has finished`, async () => {
    const store = empty(kind)
    const [old, today] = [new Process(UNAWARE, store), new Process(TODAY, store)]
    await today.ask('call', 'q', 'configure', { history: {} })
    await old.ask('call', 'q', 'configure', { maxDeliveries: 9 })
    await old.ask('add', 'q', [['logged']])
    await today.ask('hold', 'q')
    await today.ask('log', 'first try')
    await today.ask('settle', 'requeue')
    await old.ask('bury', 'q')
    await old.ask('call', 'q', 'retry', 'logged')
    await today.ask('hold', 'q')
    await today.ask('settle', 'ack')

    const both = (...task: [string, ...unknown[]]) => Promise.all([old, today].map((each) => each.ask(...task)))
    await both('work', 'q')
    let total = 0
    const haveBothWorked = async () => {
      total += 200
      await Promise.all([
        old.ask('addMany', 'q', `old-${total}-`, 100),
        today.ask('addMany', 'q', `new-${total}-`, 100),
      ])
      return (await both('handled')).every(({ length }) => length > 0)
    }
    await expect.poll(haveBothWorked).toBe(true)
    await expect
      .poll(() => old.ask('call', 'q', 'stats'))
      .toMatchObject({ enqueuedTotal: total + 1, ackedTotal: total + 1 })
    const [byOld, byToday] = await both('stop')
    expect([byOld.length + byToday.length, new Set([...byOld, ...byToday]).size]).toEqual([total, total])
    const { items } = await today.ask('drive', 'q', 'finished', ALL)
    expect(items.pop()).toMatchObject({ id: 'logged', log: [{ text: 'first try' }] })
    expect(items.map(({ id }) => id).sort()).toEqual(byToday.sort())
  })

  it(`a group that ${UNAWARE} has removed leaves its history to no new group`, async () => {
    const store = empty(kind)
    const [old, today] = [new Process(UNAWARE, store), new Process(TODAY, store)]
    const group = '@topic/news/mail'
    await today.ask('callTopic', 'news', 'group', 'mail', { history: {} })
    await today.ask('add', group, [['a']])
    await today.ask('call', group, 'cancel', 'a')
    expect(await today.ask('drive', group, 'finished', ALL)).toMatchObject({ total: 1 })
    await old.ask('callTopic', 'news', 'removeGroup', 'mail')
    await today.ask('callTopic', 'news', 'group', 'mail', { history: {} })
    expect(await today.ask('drive', group, 'finished', ALL)).toEqual({ items: [], total: 0 })
  })
})
