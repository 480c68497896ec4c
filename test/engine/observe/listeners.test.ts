import { mergeMap, pipe, type QueueSource, run } from 'millrace'
import { firstValueFrom, map } from 'rxjs'
import { expect, it } from 'vitest'
import { memoryQueue } from '../../support/queues.ts'

const LISTENERS: Readonly<Record<string, (source: QueueSource<string>) => void>> = {
  'firstValueFrom()': ({ events }) => void firstValueFrom(events),
  'a piped listener': ({ events }) =>
    events
      .pipe(map(({ type }) => type))
      .subscribe()
      .unsubscribe(),
}

it.each(Object.entries(LISTENERS))('warns of a failure again after %s has left', async (_name, listen) => {
  const codes: unknown[] = []
  const { queue } = memoryQueue({ onWarning: ({ code }) => codes.push(code) })
  await queue.enqueue('a')
  const source = queue.source({ until: 'empty' })
  listen(source)
  await run(
    pipe(
      source,
      mergeMap(() => Promise.reject(new Error('no')), 1),
    ),
  )
  expect(codes).toEqual(['MILLRACE_FAILED'])
})
