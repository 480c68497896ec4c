import type { Queue } from 'millrace'

/** Finishes three mails: `a` for Ada in two attempts, `b` for Bob, and another `a` for Ada. The queue must have a history. */
export async function sendMails(queue: Queue): Promise<void> {
  await queue.enqueue('welcome', { id: 'a', key: 'ada', headers: { language: 'en' } })
  await (await queue.receive())?.requeue({ reason: 'mailbox busy' })
  const first = await queue.receive()
  first?.log('<b>relay</b>\x1b has accepted')
  await first?.ack({ receipt: 'r-1' })
  for (const [id, key] of Object.entries({ b: 'bob', a: 'ada' })) {
    await queue.enqueue('invoice', { id, key, ifExists: 'again' })
    await (await queue.receive())?.ack()
  }
}
