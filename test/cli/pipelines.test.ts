import { broadcast, mergeMap, pipe, run } from 'millrace'
import { expect, it } from 'vitest'
import { millrace, openStore, paste } from '../support/cli/in-process.ts'

it('status draws the pipeline of all workers, and has no row for their reports', async () => {
  const { url, queue } = await openStore()
  const stop = new AbortController()
  const flow = pipe(queue.source(), broadcast(['save', 'mail\x1b[2J'].map((name) => mergeMap(() => {}, 3, { name }))))
  const workers = [1, 2].map(() => run(flow, { signal: stop.signal, publishReports: true, reportEveryMs: 50 }))
  const status = async (...words: string[]) => (await millrace('status', url, ...words)).out
  await expect.poll(() => status()).toMatch(/\nPipeline of q, 2 workers.*branches into save, .*\n {2}save +6 /s)
  await expect
    .poll(() => status('--json').then(JSON.parse))
    .toMatchObject([{ queue: 'q', pipelines: [{ workers: 2 }] }])
  const text = await status()
  for (const hidden of ['flow-reports', '\x1b']) expect(text).not.toContain(hidden)
  await queue.pause()
  await expect.poll(() => status()).toMatch(/^QUEUE.*\nq .*\n\n\[note] q: .*paused.*\n.*\n\nPipeline of q/)
  stop.abort()
  await Promise.all(workers)
})

it('dead --key shows and requeues only the letters of that key', async () => {
  const { url, queue } = await openStore()
  for (const key of ['acme', 'ben', 'acme', undefined]) {
    await queue.enqueue(0, { key })
    await (await queue.tryReceive())?.deadLetter('HTTP 500')
  }
  const { out } = await millrace('dead', url, 'q', '--key', 'acme')
  expect(out).toContain('Dead letters: 2')
  await paste(out, '--yes')
  expect(await queue.stats()).toMatchObject({ ready: 2, dead: 2 })
  expect((await millrace('dead', url, 'q', '--key', 'acme')).out).toBe('No dead letters with this key.\n')
})
