/** A line in a log and a callback that only observes must not change the work. */
import { mergeMap, NonRetryableError, pipe, run } from 'millrace'
import { expect, it, vi } from 'vitest'
import { filled } from '../support/queues.ts'

/** As the query of an ORM, it is no promise, and runs when it is awaited. */
// biome-ignore lint/suspicious/noThenProperty: the test is about such an object
const lazy = (run: () => unknown) => ({ then: (done, failed) => Promise.try(run).then(done, failed) })

it.each(['log', 'progress'])('%s ignores a second argument, whatever its fields are called', async (method) => {
  const delivery = await (await filled('a')).queue.receive()
  for (const fields of [{ tenant: 'acme' }, { key: 'k', reason: 'done' }]) delivery[method]('sent', fields)
  expect(await delivery.ack()).toBe('settled')
})

it('a lazy query that an observer returns runs', async () => {
  const { queue, source } = await filled('a')
  const ran = new Set<string>()
  const note = (name: string) => () => lazy(() => ran.add(name))
  source.events.subscribe(note('events'))
  const failing = mergeMap(() => Promise.reject(new NonRetryableError('no')), 1)
  await run(pipe(source, failing), { onFailure: note('onFailure'), onReport: note('onReport') })
  await vi.waitFor(() => expect(ran).toEqual(new Set(['events', 'onFailure', 'onReport'])))
  expect((await queue.stats()).dead).toBe(1)
})

it('a lazy query that fails becomes a warning of the process', async () => {
  const { source } = await filled('a')
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  const error = new Error('no such table')
  const failing = mergeMap(() => Promise.reject(new NonRetryableError('no')), 1)
  await run(pipe(source, failing), { onFailure: () => lazy(() => Promise.reject(error)) })
  await vi.waitFor(() => expect(warn).toHaveBeenCalledWith(error))
})
