import { consume, Queue } from 'millrace'
import { expect, it } from 'vitest'
import { onSqlite } from '../../support/page/stores.ts'
import { serve, useBrowser } from '../../support/page/tab.real-time.ts'

const { open } = useBrowser()

it('a message shows the attempts that its worker has left it, and "Run now" uses one', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('mails', { backend })
  const retry = { attempts: 3, delayMs: 3_600_000 }
  const fail = () => Promise.reject(new Error('jammed'))
  const work = () => consume(queue.source({ until: 'empty' }), fail, { retry, onFailure() {} })
  await queue.enqueue('hello', { id: 'hello' })
  await work()

  const tab = await open(await serve(watched), 'queues/mails?state=delayed')
  await tab.follow('hello')
  await tab.sees('It has 2 attempts left: its worker limits its attempts.')
  await tab.press('Run now')
  await expect.poll(async () => (await queue.get('hello')).state).toBe('ready')
  await work()
  await tab.sees('It has 1 attempt left')
})
