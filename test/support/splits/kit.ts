import { pipe, run } from 'millrace'
import type { MarbleHelpers } from 'millrace/testing'
import { quiet, stopAt } from '../pipelines.ts'

export const sorted = (rows: readonly number[]) => rows.toSorted((one, other) => one - other)

/** A queue with one file, whose payload is its number of rows, and a queue for its bad rows. */
export async function fileOf({ testQueue }: MarbleHelpers, rows: number, options = {}) {
  const warnings: string[] = []
  const files = testQueue<number>('', undefined, { ...options, onWarning: ({ message }) => warnings.push(message) })
  const badRows = testQueue<unknown>('')
  await files.enqueue(rows, { id: 'file' })
  const state = async () => (await files.explain('file')).state

  /** Runs one worker for `ms`. */
  const work = (operators, ms = 30_000, more = {}) =>
    run(pipe(files.source(), ...operators), { signal: stopAt(ms), ...quiet, ...more })

  /** Replaces the worker each `ms`, until the file has ended. Fulfils with the number of workers. */
  async function deploy(operators, ms: number, more = {}) {
    for (let workers = 1; workers <= 200; workers += 1) {
      await work(operators, ms, more)
      if (['done', 'dead'].includes(await state())) return workers
    }
    throw new Error('the file never ends')
  }

  const setAside = async () => sorted((await listed(badRows.peek())).map(({ payload }) => payload))
  return { files, badRows, warnings, state, work, deploy, setAside }
}

export function listed(listing) {
  return Array.fromAsync(listing)
}
