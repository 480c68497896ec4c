/** `?hashTag=` in a Redis URL, which releases have ignored. */
import { BackendError, type MillraceWarning, Queue } from 'millrace'
import { type RedisBackendOptions, redisBackend } from 'millrace/redis'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { startRedis } from '../../support/servers/redis-server.ts'

const server = await startRedis()
afterAll(() => server.stop())

function open(name: string, query: string, options?: RedisBackendOptions) {
  const backend = redisBackend(server.url + query, options)
  onTestFinished(() => backend.close())
  const warnings: MillraceWarning[] = []
  return { queue: new Queue(name, { backend, onWarning: (warning) => warnings.push(warning) }), warnings }
}

it('names the same store as the option', async () => {
  const { queue, warnings } = open('new', '?hashTag=t')
  await queue.enqueue('a')
  expect(await open('new', '', { hashTag: 't' }).queue.tryTake()).toBe('a')
  expect(warnings).toEqual([])
})

it('does not leave the messages behind that a release has stored without it', async () => {
  await open('old', '').queue.enqueue('a')
  const error = await open('old', '?hashTag=t')
    .queue.enqueue('b')
    .catch((thrown) => thrown)
  expect(error).toBeInstanceOf(BackendError)
  expect(error.message).toContain('take hashTag out of the URL')
  expect(await server.command('KEYS', '*{t}:old*')).toEqual([])
})

it('warns if the queue exists with the tag and without it', async () => {
  await open('both', '').queue.enqueue('a')
  await open('both', '?hashTag=t', { hashTag: 't' }).queue.enqueue('b')
  const { queue, warnings } = open('both', '?hashTag=t')
  expect(await queue.tryTake()).toBe('b')
  expect(warnings).toMatchObject([{ code: 'MILLRACE_TARGET' }])
})

it('is refused if the option names another one', () => {
  expect(() => open('two', '?hashTag=t', { hashTag: 'u' })).toThrow('differs from the option hashTag')
})
