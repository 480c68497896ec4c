import { bytes } from 'millrace'
import { expect, it } from 'vitest'
import { millrace, openStore } from '../../support/cli/in-process.ts'
import { operatorOf } from '../../support/http/routes/operator.ts'
import { all } from '../../support/workflow/world.ts'

it.each([
  ['Müller', String.raw`"M\u00fcller"`, 1],
  ['müller', String.raw`{"M\u00DCLLER":1}`, 1],
  ['😀', String.raw`"\ud83d\ude00"`, 1],
  ['a/b <"ü">\n', String.raw`"a\/b \u003c\"ü\u0022>\n"`, 1],
  [String.raw`M\u00fc`, String.raw`"M\u00fcller"`, 1],
  [String.raw`C:\new`, String.raw`"C:\\new"`, 1],
  ['Müller', String.raw`"M\\u00fcller"`, 0],
])('each search for %j in the JSON %s finds %i', async (text, stored, count) => {
  const { url, backend, queue } = await openStore({ codec: { ...bytes(), name: 'json' }, history: { maxMessages: 9 } })
  const { ask } = operatorOf(backend)
  const query = new URLSearchParams({ text })
  await queue.enqueue(Buffer.from(stored), { id: 'wanted' })
  expect((await ask(`/queues/q/search?${query}`)).messages).toHaveLength(count)
  await (await queue.receive())?.ack()
  expect(await all(queue.peek({ state: 'finished', text }))).toHaveLength(count)
  const { out } = await millrace('peek', url, 'q', '--search', text)
  expect(out.includes('wanted')).toBe(count === 1)
  await queue.enqueue(Buffer.from('0'))
  await (await queue.receive())?.deadLetter(`the server has answered ${stored}`)
  expect((await ask(`/queues/q/dead-groups?${query}`)).groups).toHaveLength(count)
})
