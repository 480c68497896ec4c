import { expect, it } from 'vitest'
import { messagesOf, millrace, openStore } from '../../support/cli/in-process.ts'
import { sendMails } from '../../support/history/mails.ts'

it('the command turns the history on, lists and searches it, runs a message again, and turns it off', async () => {
  const { url, queue } = await openStore()
  const run = (verb: string, ...words: string[]) => millrace(verb, url, 'q', ...words)
  const refusal = (text: string) => ({ code: 1, err: expect.stringContaining(text) })
  expect(await run('peek', '--state', 'finished')).toMatchObject(refusal('--history 7d'))
  expect((await run('configure', '--history', '1h', '--max-history', '5')).out).toMatch(
    /keepMs +3600000.*maxMessages +5/s,
  )
  await sendMails(queue)
  expect((await run('peek', '--state', 'finished', '--key', 'ada')).out).toMatch(
    /RESULT\n +3 +a +done.*"invoice"\n +1 +a +done +2 .*"r-1"}\n$/,
  )
  expect(JSON.parse((await run('peek', '--search', 'RELAY', '--json')).out)).toMatchObject([{ payload: 'welcome' }])
  expect((await run('retry', 'a')).out).toContain('rerun')
  expect((await run('rerun', 'a', '--number', '1')).out).toMatch(/^A copy of a is enqueued as /)
  expect(await messagesOf(queue)).toMatchObject([{ payload: 'welcome', key: 'ada' }])
  expect(await run('rerun', 'none')).toMatchObject(refusal('has no message none'))
  expect(await run('configure', '--history', 'none', '--max-history', '5')).toMatchObject(refusal('--max-history'))
  await run('configure', '--history', 'none')
  expect(await run('rerun', 'a')).toMatchObject(refusal('keeps no finished messages'))
})

it('the command prints the log of a dead and of a finished message as plain text', async () => {
  const { url, queue } = await openStore({ history: {}, consumer: 'mailer' })
  await queue.enqueue('welcome', { id: 'a' })
  const delivery = await queue.receive()
  delivery?.log('relay\x1b[2J')
  await delivery?.deadLetter('no')
  const outputs = [
    await millrace('why', url, 'q', 'a'),
    await millrace('peek', url, 'q', '--state', 'dead'),
    await millrace('dead', url, 'q', '--id', 'a'),
  ]
  await queue.retry('a')
  await (await queue.receive())?.ack('sent')
  const done = await millrace('why', url, 'q', 'a')
  expect(done.out).toMatch(
    /^a was done .*\n.* is a duplicate.*\nPayload: "welcome"\nResult: "sent"\nEnqueued: .*\nStarted: .* by mailer/,
  )
  for (const { out } of [...outputs, done]) expect(out).toMatch(/relay\\\w+\[2J/)
})
