/** A wait for a `RetryAfter` in a lane shows in the store, and so in the diagnosis of any process. */
import { flatMapPayload, mergeMap, Queue, RetryAfter, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { stopAt, upTo, wait } from '../support/pipelines.ts'

it.each([
  ['a part', [flatMapPayload(() => upTo(9))], undefined, ' It has 3 parts done.'],
  ['a part whose handler reports progress', [flatMapPayload(() => upTo(9))], 'mine', ''],
  ['a whole message', [], undefined, ''],
])('the wait of %s is a finding while it lasts, and its message is not stuck', (_, split, progress, parts) =>
  marbles(
    async () => {
      const backend = memoryBackend()
      const [files, watched] = [new Queue('files', { backend, consumer: 'w1' }), new Queue('files', { backend })]
      await files.enqueue(3, { id: 'f', key: 'anna' })
      const errors = [new RetryAfter(400_000, { inPlace: true })]
      const save = async (row) => {
        if (progress) row.progress(progress)
        if (row.payload === 3) await (errors.length > 0 ? Promise.reject(errors.pop()) : wait(10_000))
      }
      const working = run(files.source().pipe(...split, mergeMap(save, 1)), { signal: stopAt(420_000) })
      expect(await watched.diagnose()).toMatchObject([{ code: 'limited' }])
      await wait(356_000)
      const sentence = `Message "f" of key "anna" waits for a RetryAfter in a concurrency slot of "w1", for 40 s more.${parts}`
      expect(await watched.diagnose()).toMatchObject([{ code: 'limited', sentence }])
      if (!parts) expect((await watched.explain('f')).progress).toBe(progress)
      await wait(40_000)
      expect(await watched.diagnose()).toEqual([])
      await working
      await backend.close()
    },
    { maxFrames: 500_000 },
  ),
)
