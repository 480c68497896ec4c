/** The history of a queue in Chromium. */
import { Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { sendMails } from '../support/history/mails.ts'
import { onSqlite } from '../support/page/stores.ts'
import { serve, useBrowser } from '../support/page/tab.real-time.ts'

const { open } = useBrowser()

describe('the history', () => {
  it('filters finished messages by key, searches them, shows one whole, and runs it again', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('mails', { backend, history: {} })
    await sendMails(queue)
    const tab = await open(await serve(watched), 'queues/mails')
    await tab.follow('Finished')
    await tab.lists(tab.namesIn('Messages'), ['a', 'b', 'a'])
    await tab.enter('Filter by key', 'ada')
    await tab.lists(tab.namesIn('Messages'), ['a', 'a'])
    await tab.enter('Search payloads and errors', 'relay')
    await tab.sees('Searched all 2 messages, and found 1.')
    await tab.follow('a')
    await tab.sees(/mailbox busy.*"welcome".*"r-1".*attempt 2 <b>relay<\/b>/)
    await tab.press('Run again')
    await tab.confirm('Enqueue a copy')
    await tab.sees('A copy of “a” is enqueued')
    expect(await queue.take()).toBe('welcome')
  })
})
