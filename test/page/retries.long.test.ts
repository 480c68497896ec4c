/** After a bad deploy, an operator finds the error on the page, and runs all waiting jobs with one button. */
import { expect, it } from 'vitest'
import { queueOf, worker } from '../support/page/scenes/scene.js'
import { onSqlite } from '../support/page/stores.js'
import { serve, useBrowser } from '../support/page/tab.real-time.js'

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
  await tab.sees('Made 3 messages ready. Left 2 messages with another error in the tab Retries.')
  await tab.sees('2 messages wait for a retry.')
  await tab.get('button', 'Run all').dblclick()
  await tab.confirm('Run 2 messages now')
  await tab.sees('Made 2 messages ready.')
  await reach(10)
})
