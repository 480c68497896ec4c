/** A crawler: four pages at a time, each page once, retries for a flaky server, dead letters for broken links. */
import { deadLetter, mergeMap, pipe, Queue, retryLater, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'

const site: Record<string, string[]> = { '/': ['/docs', '/blog'], '/docs': ['/', '/gone'], '/blog': ['/docs'] }
let isDown = true

async function linksOf(url: string): Promise<string[]> {
  if (url === '/docs' && isDown) {
    isDown = false
    throw new Error('503')
  }
  const links = site[url]
  if (links === undefined) throw new RangeError(`404: ${url}`)
  return links
}

await using pages = new Queue<string>('pages', { backend: memoryBackend() })
// The id makes a page that was found twice a duplicate.
const visit = (urls: string[]) => pages.enqueueAll(urls.map((url) => ({ payload: url, id: url })))

await visit(['/'])
const crawling = pipe(
  pages.source({ until: 'idle' }),
  deadLetter({ when: (error) => error instanceof RangeError }),
  retryLater({ baseMs: 10 }),
  mergeMap(async ({ payload }) => visit(await linksOf(payload)), 4),
)
const { acked } = await runWorker(crawling, {
  onFailure: ({ id, error, next }) => console.log(`${id}: ${error}, next: ${next}`),
})
console.log(acked, 'pages')
for await (const { payload, reason } of pages.deadLetters) console.log('broken link:', payload, reason)

// Prints:
// /docs: Error: 503, next: retry
// /gone: RangeError: 404: /gone, next: dead-letter
// 3 pages
// broken link: /gone RangeError: 404: /gone
