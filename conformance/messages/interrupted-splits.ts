/** `ifExists: 'again'` waits behind a resumable split that was interrupted, and so keeps the progress of that split. */

import assert from 'node:assert/strict'
import type { QueueOptions } from '../../src/contract/api/queue.ts'
import { drain, flatMapPayload, mergeMap, pipe, type Queue, run } from '../../src/index.ts'
import { crashOnce, sweptUntil } from '../doomed.ts'
import { type Bench, type Concern, scenario, waitingScenario } from '../kit.ts'
import { assertDepth, drainPayloads, nextNow } from '../steps.ts'

const AGAIN = { id: 'file', ifExists: 'again' } as const
const REPLACE = { id: 'file', ifExists: 'replace' } as const

/** Each letter of a payload is a row. */
function importing(queue: Queue<string>, save: (row: string) => unknown) {
  return pipe(
    queue.source(),
    flatMapPayload((text) => [...text], { resumable: true }),
    mergeMap(({ payload }) => save(payload), 1),
  )
}

/** Imports one row, and then stops the worker. */
async function importOneRow(queue: Queue<string>, meanwhile?: () => Promise<unknown>): Promise<void> {
  const stop = new AbortController()
  async function save(): Promise<void> {
    await meanwhile?.()
    stop.abort()
  }
  await run(importing(queue, save), { signal: stop.signal })
}

/** Imports all that is ready, and fulfils with the rows. */
async function importAll(queue: Queue<string>): Promise<string> {
  const rows: string[] = []
  await drain(importing(queue, (row) => rows.push(row)))
  return rows.join('')
}

/** A queue with the file `abc`, of which only the row `a` is done. */
async function interrupted(bench: Bench, options: Partial<QueueOptions<string>> = {}): Promise<Queue<string>> {
  const queue = bench.queue(options)
  await queue.enqueue('abc', { id: 'file', key: 'k' })
  await importOneRow(queue)
  return queue
}

export const interruptedSplits: Concern = {
  name: 'storing a message again behind an interrupted split',
  needs: { text: 'with followUps and cursors', isMet: ({ followUps, cursors }) => Boolean(followUps && cursors) },
  scenarios: [
    scenario('the interrupted split finishes, and then the newest message follows', async (bench) => {
      const queue = await interrupted(bench)
      assert.deepEqual(await queue.enqueue('old', AGAIN), { id: 'file', status: 'enqueued' })
      assert.deepEqual(await queue.enqueue('xy', AGAIN), { id: 'file', status: 'replaced' })
      await assertDepth(queue, { ready: 1, delayed: 1 })
      assert.equal(await importAll(queue), 'bcxy')
      await assertDepth(queue, { ready: 0, delayed: 0, ackedTotal: 2, purgedTotal: 0 })
    }),

    scenario('a follow-up of a running split keeps waiting when that split is interrupted', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('abc', { id: 'file' })
      await importOneRow(queue, () => queue.enqueue('xy', AGAIN))
      await importOneRow(queue)
      assert.equal(await importAll(queue), 'cxy')
    }),

    scenario('the follow-up also waits behind a split that is delayed without a failed attempt', async (bench) => {
      const queue = await interrupted(bench)
      await (await nextNow(queue)).requeue({ delayMs: 60_000, countAttempt: false })
      await queue.enqueue('xy', AGAIN)
      assert.equal(await queue.retry('file'), 'promoted')
      assert.equal(await importAll(queue), 'bcxy')
    }),

    waitingScenario('the follow-up also waits behind a split whose worker has crashed', async (bench) => {
      const queue = await interrupted(bench)
      await crashOnce(bench, queue)
      await sweptUntil(bench, queue, 'the lease has expired', ({ ready }) => ready === 1)
      await queue.enqueue('xy', AGAIN)
      assert.equal(await importAll(queue), 'bcxy')
    }),

    scenario('on an ordered key, the follow-up keeps the position of its enqueue', async (bench) => {
      const queue = await interrupted(bench, { perKey: { concurrency: 1 } })
      await queue.enqueue('x', { ...AGAIN, key: 'k' })
      await queue.enqueue('z', { key: 'k' })
      assert.equal(await importAll(queue), 'bcxz')
    }),

    scenario('explain shows the follow-up of the interrupted split', async (bench) => {
      const queue = await interrupted(bench)
      await queue.enqueue('xy', AGAIN)
      assert.partialDeepStrictEqual(await queue.explain('file'), { state: 'ready', hasFollowUp: true })
    }),

    scenario('a cancel ends both messages', async (bench) => {
      const queue = await interrupted(bench)
      await queue.enqueue('xy', AGAIN)
      assert.equal(await queue.cancel('file'), 'cancelled')
      await assertDepth(queue, { ready: 0, delayed: 0, cancelledTotal: 2 })
    }),

    scenario("'replace' ends both messages", async (bench) => {
      const queue = await interrupted(bench)
      await queue.enqueue('old', AGAIN)
      assert.equal((await queue.enqueue('xy', REPLACE)).status, 'replaced')
      await assertDepth(queue, { ready: 1, delayed: 0 })
      assert.equal(await importAll(queue), 'xy')
    }),

    scenario("if one batch has the id with 'again' and with 'replace', its last entry wins", async (bench) => {
      for (const kinds of [
        [AGAIN, REPLACE],
        [REPLACE, AGAIN],
      ]) {
        const queue = await interrupted(bench)
        await queue.enqueueAll(kinds.map((options, index) => ({ ...options, payload: index ? 'last' : 'first' })))
        await assertDepth(queue, { ready: 1, delayed: 0 })
        assert.deepEqual(await drainPayloads(queue), ['last'])
      }
    }),

    scenario("'keep' and 'keepOpen' are duplicates, and end neither message", async (bench) => {
      const queue = await interrupted(bench)
      await queue.enqueue('xy', AGAIN)
      for (const ifExists of ['keep', 'keepOpen'] as const)
        assert.equal((await queue.enqueue('other', { id: 'file', ifExists })).status, 'duplicate')
      assert.equal(await importAll(queue), 'bcxy')
    }),

    ...[0, 60_000].map((delayMs) =>
      scenario(
        `a new message replaces a split that has failed, and waits ${delayMs} ms for its retry`,
        async (bench) => {
          for (const isEarly of [true, false]) {
            const queue = await interrupted(bench)
            const delivery = await nextNow(queue)
            if (isEarly) await queue.enqueue('xy', AGAIN)
            await delivery.requeue({ delayMs })
            if (!isEarly) assert.equal((await queue.enqueue('xy', AGAIN)).status, 'replaced')
            assert.equal(await importAll(queue), 'xy')
          }
        },
      ),
    ),

    scenario('a new message replaces a released job whose cursor is not that of a split', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('abc', { id: 'file' })
      const delivery = await nextNow(queue)
      delivery.advance(1)
      await delivery.release()
      assert.equal((await queue.enqueue('xy', AGAIN)).status, 'replaced')
    }),

    scenario(
      'a split that gets further in each delivery is ready at once after any number of releases',
      async (bench) => {
        const queue = bench.queue()
        await queue.enqueue('a'.repeat(20), { id: 'file' })
        for (let releases = 0; releases < 16; releases += 1) await importOneRow(queue)
        await assertDepth(queue, { ready: 1, delayed: 0 })
      },
    ),
  ],
}
