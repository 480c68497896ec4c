import { inspect } from 'node:util'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it } from 'vitest'

const SECRET = 's3cr3t'

it.each([
  ['fail', (delivery, error) => delivery.fail(error)],
  ['deadLetter', (delivery, error) => delivery.deadLetter(error)],
  ['deadLetter with a text', (delivery, error) => delivery.deadLetter(error.message)],
])('%s stores an error without the password of its URL', async (_, end) => {
  await using queue = new Queue('hooks', { backend: memoryBackend(), maxDeliveries: 1, onWarning() {} })
  await queue.enqueue('a', { id: 'a' })
  await end(await queue.receive(), new TypeError(`cannot call https://ada:${SECRET}@example.com/hook`))
  const letter = inspect(await queue.get('a'))
  expect(letter).toContain('https://ada:PASSWORD@example.com/hook')
  expect(letter).not.toContain(SECRET)
})

const refusing = { version: 1, vendor: 'test', validate: (input) => ({ issues: [{ message: 'no total', input }] }) }

it.each([
  ['SchemaError', { schema: { '~standard': refusing } }, { card: SECRET }],
  ['PayloadError', {}, new Map([['card', SECRET]])],
])('a printed %s does not show the payload', async (name, options, payload) => {
  await using queue = new Queue('orders', { backend: memoryBackend(), ...options })
  const error = await queue.enqueue(payload).catch((thrown) => thrown)
  expect([error.name, error.value]).toEqual([name, payload])
  expect(inspect(error, { depth: 9 }) + JSON.stringify(error)).not.toContain(SECRET)
})
