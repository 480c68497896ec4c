/** Four processes crawl two hosts. Together they keep to three requests a second for each host. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mergeMap, pipe, Queue, RetryAfter, runWorker } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'

await using pages = new Queue<string>('pages', {
  backend: sqliteBackend('crawl.db'),
  rate: { limit: 3, perMs: 1_000, perKey: true },
})

async function crawl({ payload }: { payload: string }): Promise<void> {
  const status = await statusOf(payload)
  // The host asks for a pause. No process visits it for that time, and the page is not a failure.
  if (status === 429) throw new RetryAfter(500)
  process.send?.(payload)
}

/** Stands for `fetch`. */
const statusOf = async (_page: string) => 200

if (process.send) await runWorker(pipe(pages.source({ until: 'idle' }), mergeMap(crawl, 4)))
else {
  const hosts = ['a.example', 'b.example']
  const all = hosts.flatMap((key) => Array.from({ length: 7 }, (_, page) => ({ payload: `${key}/${page}`, key })))
  await pages.enqueueAll(all)
  const beganAt = Date.now()
  const visited: unknown[] = []
  const crawlers = Array.from({ length: 4 }, () => fork(import.meta.filename))
  for (const crawler of crawlers) crawler.on('message', (page) => visited.push(page))
  await Promise.all(crawlers.map((crawler) => once(crawler, 'exit')))
  console.log(visited.length, 'pages, in two seconds or more:', Date.now() - beganAt >= 2_000)
}

// Prints:
// 14 pages, in two seconds or more: true
