// The share of an API's limit that the ingest of the examples reaches, from PostgreSQL, Redis and NATS.
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { tap } from 'rxjs'
import { CALLS_PER_SECOND, startApi, TEXTS_PER_CALL } from '../examples/ingest/api.js'
import { ingest } from '../examples/ingest/pipeline.js'
import { SearchIndex } from '../examples/ingest/search-index.js'
import { documentOf, openInbox } from '../test/support/examples/ingest/inbox.js'
import { SERVERS, type Started } from '../test/support/examples/ingest/servers.js'
import { runBench } from './support/runner.js'
import type { Contender, Scenario } from './support/scenario.js'
import { chosen, scaled } from './support/trial.js'

execFileSync(process.execPath, ['scripts/setup.mjs', '--brokers'], { stdio: 'inherit' })

const DOCUMENTS = Array.from({ length: scaled(180) }, (_, number) => documentOf(number))
const APIS = { 'the API refuses only above its limit': {}, 'each tenth call gets a 429 too': { busyEach: 10 } }

function contender(name: string, start: () => Promise<Started>, options: { busyEach?: number }): Contender {
  return {
    name,
    async run() {
      const { server, stop } = await start()
      const [inbox, api] = await Promise.all([
        openInbox({ server, name: randomUUID(), leaseMs: 30_000 }),
        startApi(options),
      ])
      const index = new SearchIndex(':memory:')
      await inbox.send(DOCUMENTS)
      const done = new AbortController()
      const beganAt = performance.now()
      let seconds = 0
      const stopAtLastMark = tap(() => {
        seconds = (performance.now() - beganAt) / 1_000
        if (index.count('marks') === DOCUMENTS.length) done.abort()
      })
      await runWorker(ingest(inbox.source(), api.url, index, memoryBackend()).pipe(stopAtLastMark), {
        signal: done.signal,
      })
      api.close()
      await inbox.close()
      await stop()
      const chunks = index.count('chunks')
      const share = chunks / (CALLS_PER_SECOND * TEXTS_PER_CALL * seconds)
      return { amounts: { 'per cent of the limit': 100 * share, 'payments for a chunk': api.usage.paid / chunks } }
    },
  }
}

function scenarioOf([title, options]: [string, { busyEach?: number }]): Scenario {
  const contenders = Object.entries(SERVERS).map(([name, start]) => contender(name, start, options))
  return { title, baseline: 'Redis', isCold: true, contenders }
}

await runBench({
  title: 'an embedding ingest',
  payload: 'a document of 0 to 50 paragraphs',
  durability: 'no store waits for the disk',
  packages: ['millrace'],
  notes: [
    `The API allows ${CALLS_PER_SECOND} calls a second, of ${TEXTS_PER_CALL} chunks. The time runs from the start to the last mark.`,
    'A refused call counts for `rateLimit` too. So with each tenth call refused, the most is 90 per cent.',
  ],
  rounds: 1,
  scenarios: chosen(Object.entries(APIS).map(scenarioOf)),
})
