/** The history in the routes of the dashboard. `http/routes/tour.ts` checks that `hidePayloads` covers it. */
import { consume } from 'millrace'
import { expect, it } from 'vitest'
import { sendMails } from '../../support/history/mails.ts'
import { operatorOf, storeOf } from '../../support/http/routes/operator.ts'
import { queueOn } from '../../support/queues.ts'

async function setUp() {
  const backend = storeOf('memory')
  const queue = queueOn(backend, { history: {}, retention: { maxOutcomes: 0 }, consumer: 'mailer' }, 'q')
  await sendMails(queue)
  return { queue, ...operatorOf(backend) }
}

it('pages through the finished messages of a key, and refuses a key for other states', async () => {
  const { ask, call } = await setUp()
  const path = '/queues/q/messages?state=finished&limit=1'
  const { messages, next } = await ask(`${path}&key=ada`)
  expect(messages).toMatchObject([{ number: 3, state: 'done', consumer: 'mailer' }])
  expect(await ask(`${path}&key=ada&after=${next}`)).toEqual({
    messages: [expect.objectContaining({ number: 1, errors: ['mailbox busy'] })],
  })
  for (const refused of [`${path}&key=bob&after=${next}`, '/queues/q/search?key=ada', '/queues/q/peek?state=finished'])
    expect((await call(refused)).status, refused).toBe(400)
})

it('searches payloads, results, logs and errors', async () => {
  const { ask } = await setUp()
  for (const text of ['WELCOME', 'r-1', 'relay', 'busy'])
    expect(await ask(`/queues/q/search?text=${text}`)).toMatchObject({ messages: [{ number: 1 }], total: 3 })
  expect(await ask('/queues/q/search?text=invoice&state=finished&key=ada')).toMatchObject({
    messages: [{ number: 3 }],
    searched: 2,
    total: 2,
  })
})

it('shows the latest message of an id, and an earlier one by its number', async () => {
  const { queue, ask } = await setUp()
  const show = (query = '') => ask(`/queues/q/message?id=a${query}`)
  expect(await show()).toMatchObject({ explanation: { state: 'done' }, message: { number: 3 } })
  await queue.enqueue('waiting', { id: 'a' })
  expect((await show()).message.state).toBe('ready')
  expect((await show('&number=1')).message).toMatchObject({
    result: { text: '{"receipt":"r-1"}' },
    log: [{ attempt: 2 }],
  })
  expect((await show('&number=2')).explanation).toEqual({ state: 'unknown' })
  await consume(queue.source({ until: 'empty' }), () => 1n)
  expect((await show()).message.result).toMatchObject({ format: 'text', text: expect.stringMatching(/^Not stored: /) })
})
