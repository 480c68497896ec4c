/** After a bad deploy, an operator finds the error on the page, and runs all waiting jobs with one button. */
import { expect, it } from 'vitest'
import { fail, queueOf, untilEnd, worker } from '../support/page/scenes/scene.ts'
import { onRedisCluster, onServer, onSqlite } from '../support/page/stores.ts'
import { serve, useBrowser } from '../support/page/tab.real-time.ts'
import { gate, until } from '../support/wait.ts'

const { newTab } = useBrowser()

it('the finding names the error among reminders, and a double click on its button finishes each job once', async () => {
  const { backend, watched } = await onSqlite()
  const queue = queueOf(backend)
  await queue.enqueueAll(Array.from({ length: 100 }, () => ({ payload: 0, delayMs: 1_800_000 })))
  await queue.enqueueAll(Array.from({ length: 1_200 }, (_, payload) => ({ payload })))
  let isFixed = false
  const finished: number[] = []
  const { reach } = worker(queue, ({ payload }) => {
    if (!isFixed) throw new TypeError(`<b>no address</b> in order ${payload}`)
    finished.push(payload)
  })
  await reach(1_200)

  const tab = await newTab(await serve(watched))
  await tab.load('')
  await tab.sees(/TypeError: <b>no address<\/b> in order #/)
  isFixed = true
  await tab.press('Run now')
  await tab.get('button', 'Run 1,200 messages now').dblclick()
  await tab.sees('Made 1,200 messages ready.')
  await reach(2_400)
  expect([finished.length, new Set(finished).size]).toEqual([1_200, 1_200])

  await tab.load('queues/pay')
  await tab.follow('Retries 0')
  await tab.sees('No message waits for a retry')
})

it('a finding says that its button runs one group, and the tab runs all', async () => {
  const { backend, watched } = await onSqlite()
  const queue = queueOf(backend)
  await queue.enqueueAll(['a', 'a', 'a', 'b', 'c'].map((payload) => ({ payload })))
  let isFixed = false
  const { reach } = worker(queue, ({ payload }) => isFixed || Promise.reject(new Error(`no ${payload}`)))
  await reach(5)
  isFixed = true
  const tab = await newTab(await serve(watched))
  await tab.load('queues/pay?state=retries')
  await tab.sees('run the retries with this error (3 of 5).')
  await tab.press('Run now', tab.get('list', 'Findings'))
  await tab.confirm('Run 3 messages now')
  await tab.sees('Made 3 messages ready. Messages with a different error stay in the Retries tab.')
  await tab.sees('2 messages wait for a retry.')
  await tab.get('button', 'Run all').dblclick()
  await tab.confirm('Run 2 messages now')
  await tab.sees('Made 2 messages ready.')
  await reach(10)
})

it.each([
  ['SQLite', onSqlite],
  ['PostgreSQL', () => onServer('PostgreSQL')],
  ['etcd', () => onServer('etcd')],
  ['Redis Cluster', onRedisCluster],
])('on %s, the tab, the groups and "Give up" agree on 500 retries that are due in a pause', async (_, openStore) => {
  const { backend, watched } = await openStore()
  const queue = queueOf(backend)
  for (let from = 0; from < 500; from += 50)
    await queue.enqueueAll(Array.from({ length: 50 }, (_, at) => ({ payload: from + at })))
  const held = gate()
  const sent: unknown[] = []
  const send = async ({ payload, attempt }) => {
    if (attempt > 1) return sent.push(payload)
    await held.promise
    throw new Error(payload < 10 ? 'no stamp' : 'declined')
  }
  untilEnd((signal) => queue.work(send, { signal, concurrency: 500, retry: () => 1, onFailure() {} }))
  await until('all run', async () => (await queue.stats()).claimed === 500)
  await queue.pause()
  held.open()
  await until('all are due', async () => (await queue.stats()).ready === 500)

  const tab = await newTab(await serve(watched))
  await tab.load('queues/pay?state=retries')
  await tab.sees('500 messages wait for a retry.')
  await tab.get('link', 'Retries 500').waitFor()
  const groupOf = (error: string) => tab.page.locator('.groups li', { hasText: error })
  await tab.press('Run now', groupOf('no stamp'))
  await tab.confirm('Run 10 messages now')
  await tab.sees('490 messages wait for a retry.')
  expect(await tab.get('link', 'Retries 490').count()).toBe(1)
  await tab.press('Give up', groupOf('declined'))
  await tab.confirm('Give up 490 messages')
  await tab.sees('Gave up 490 messages.')
  await queue.resume()
  await queue.idle()
  expect(sent.toSorted()).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9])
})

it('the question of "Give up" does not open over another dialog', async () => {
  const { backend, watched } = await onSqlite()
  const queue = queueOf(backend)
  await queue.enqueue(0)
  await worker(queue, fail).reach(1)
  const tab = await newTab(await serve(watched))
  await tab.load('queues/pay?state=retries')
  const count = gate()
  await tab.page.route(/\/retries\?/, (route) => count.promise.then(() => route.continue()))
  await tab.press('Give up')
  await tab.press('Send message')
  const payload = tab.get('dialog').getByLabel('Payload')
  await payload.fill('"typed"')
  count.open()
  await tab.page.locator('.groups button:not([aria-disabled=true])', { hasText: 'Give up' }).waitFor()
  expect(await payload.inputValue()).toBe('"typed"')
})
