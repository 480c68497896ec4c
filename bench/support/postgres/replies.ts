/** A caller that waits for each reply before it sends the next request. */
import assert from 'node:assert/strict'
import { ROOT } from '../../../test/support/releases/live/build-release.js'
import type { PostgresServer } from '../../../test/support/servers/postgres/server.js'
import { buildInTemp, importFrom, LAST_RELEASE } from '../release/last.js'
import { type Contender, type Sample, type Scenario, timed } from '../scenario.js'
import { scaled } from '../trial.js'

const REQUESTS = scaled(200)

export function replyScenario({ url }: PostgresServer): Scenario {
  const contender = (name: string, root: () => string): Contender => ({
    name,
    run: () => requestInTurn(root(), url, `replies_${name}`),
  })
  return {
    title: 'replies: one request at a time, without the proxy',
    baseline: LAST_RELEASE,
    goal: { contender: 'millrace', ratio: 3 },
    contenders: [contender('millrace', () => ROOT), contender(LAST_RELEASE, () => buildInTemp(LAST_RELEASE))],
  }
}

/** The caller and the worker have a backend each, so only the server's notices connect them. */
async function requestInTurn(root: string, url: string, schema: string): Promise<Sample> {
  const { Queue } = await importFrom<typeof import('millrace')>(root, '.')
  const { postgresBackend } = await importFrom<typeof import('millrace/postgres')>(root, 'sources/postgres')
  await using caller = new Queue<number>('jobs', { backend: postgresBackend(url, { schema }) })
  await using worker = new Queue<number>('jobs', { backend: postgresBackend(url, { schema }) })
  const stop = new AbortController()
  const working = worker.work(({ payload }) => payload, { concurrency: 10, storeResult: true, signal: stop.signal })
  await caller.request(0)

  const latenciesMs: number[] = []
  const sample = await timed(REQUESTS, async () => {
    for (let number = 0; number < REQUESTS; number += 1) {
      const sentAt = performance.now()
      assert.equal(await caller.request(number), number)
      latenciesMs.push(performance.now() - sentAt)
    }
  })
  stop.abort()
  await working
  return { ...sample, latenciesMs }
}
