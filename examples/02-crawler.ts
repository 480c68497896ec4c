/** A crawl as a workflow: each page once, a limit for each team and for each crawl, a progress bar, and a cancel. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { memoryBackend } from 'millrace/memory'
import { NonRetryableError, Task, Workflow } from 'millrace/workflow'

const backend = memoryBackend()
// A team fetches six pages at once, however many crawls it has, and the teams take turns.
await using pages = new Task<string, string[]>('pages', { backend, perKey: { concurrency: 6 } })
await using crawls = new Workflow<string, { fetched: number; broken: string[] }>('crawls', { backend })

const shutdown = new AbortController()
const { signal } = shutdown

const fetching = pages.runWorker(
  async ({ payload: url, signal }) => {
    const response = await fetch(url, { signal })
    const html = await response.text()
    if (response.status === 404) throw new NonRetryableError('not found')
    if (!response.ok) throw new Error('the page has failed', { cause: response })
    const links = [...html.matchAll(/href="(.*?)"/g)].flatMap(([, href = '']) => URL.parse(href, url) ?? [])
    return links.filter(({ origin }) => origin === new URL(url).origin).map(({ href }) => href)
  },
  // A page that keeps timing out looks like an outage. Give up on it after ten minutes, instead of the default of a day.
  { signal, concurrency: 16, timeoutMs: 30_000, outlastOutages: { maxMs: 600_000 }, onFailure() {} },
)

const crawling = crawls.runWorker(
  async (run, start) => {
    // A replay fills this set again from the stored results, so it also holds after a crash.
    const seen = new Set([start])
    const broken: string[] = []
    for (let urls = [start], depth = 0; urls.length > 0; depth += 1) {
      const ends = await run.mapSettled(`depth ${depth}`, pages, urls, { concurrency: 4 })
      broken.push(...urls.filter((_, index) => ends[index]?.state === 'failed'))
      urls = [...new Set(ends.flatMap((end) => (end.state === 'done' ? end.result : []))).difference(seen)]
      for (const url of urls) seen.add(url)
    }
    return { fetched: seen.size - broken.length, broken: broken.map((url) => new URL(url).pathname) }
  },
  { signal },
)

/** Draws a bar for each depth of a crawl. A terminal also shows how it grows. */
async function showProgress(id: string): Promise<void> {
  let line = ''
  for await (const event of crawls.watch(id)) {
    if (event.type === 'progress') {
      const { step, ended, failures, total } = event
      line = `${step} [${'#'.repeat((20 * ended) / total).padEnd(20)}] ${ended} of ${total}, ${failures} failed`
      if (process.stdout.isTTY) process.stdout.write(`${line}\r`)
    } else if (event.type === 'step-ended' && line) console.log(line)
  }
}

// The site to crawl. Its manual has 111 pages and a broken link, and its calendar has no end.
await using site = createServer(({ url = '' }, response) => {
  const below = url.startsWith('/manual') && url.split('/').length > 3 ? [] : [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]
  const links = [...below.map((number) => `${url}/${number}`), '/manual', '/gone']
  response.statusCode = url === '/gone' ? 404 : 200
  setTimeout(() => response.end(links.map((link) => `<a href="${link}">`).join('')), 30)
}).listen(0, '127.0.0.1')
await once(site, 'listening')
const origin = `http://127.0.0.1:${(site.address() as AddressInfo).port}`

// The key of a run is also the key of its pages.
const endless = await crawls.start(`${origin}/calendar`, { key: 'team anna' })
const manual = await crawls.start(`${origin}/manual`, { key: 'team ben' })
await showProgress(manual.id)
console.log(await crawls.outcome(manual.id))

await crawls.cancel(endless.id)
console.log(await crawls.outcome(endless.id))
console.log(await pages.size(), 'pages wait')

shutdown.abort()
await Promise.all([fetching, crawling])

// Prints:
// depth 1 [####################] 11 of 11, 1 failed
// depth 2 [####################] 100 of 100, 0 failed
// { state: 'done', result: { fetched: 111, broken: [ '/gone' ] } }
// { state: 'cancelled', reason: 'the run was cancelled' }
// 0 pages wait
