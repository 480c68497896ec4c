/** promtool evaluates the alert rules on the metrics of a real worker, in virtual time. */
import { Outage, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { metricsOf } from '../../../src/http/dashboard/monitor/metrics.ts'
import { Monitor } from '../../../src/http/dashboard/monitor/monitor.ts'
import { evaluateRules } from '../../support/http/monitor/promtool.ts'
import { quiet, wait } from '../../support/pipelines.ts'
import { HOUR, MINUTE, SECOND } from '../../support/service-outages/kit.ts'

const SCRAPE_MS = 30 * SECOND
const SCRAPES = 30

/** Returns the metrics of a quarter of an hour. `errorOf` gets the number of a message. */
async function scrapesOf(everyMs: number, errorOf: (number: number) => Error | false): Promise<string[]> {
  const scrapes: string[] = []
  await marbles(
    async () => {
      const [backend, stop] = [memoryBackend(), new AbortController()]
      const [queue, monitor] = [new Queue<number>('q', { backend, onWarning() {} }), new Monitor(backend)]
      const handle = ({ payload }) => errorOf(payload) && Promise.reject(errorOf(payload))
      const working = queue.runWorker(handle, { ...quiet, signal: stop.signal })
      const sending = (async () => {
        for (let number = 0; !stop.signal.aborted; number += 1) await queue.enqueue(number).then(() => wait(everyMs))
      })()
      while (scrapes.length < SCRAPES) {
        const [{ text }] = await Promise.all([metricsOf(monitor), wait(SCRAPE_MS)])
        scrapes.push(text)
      }
      stop.abort()
      await Promise.all([working, sending, monitor.close()]).then(() => backend.close())
    },
    { maxFrames: 2 * HOUR },
  )
  return scrapes
}

const bug = new TypeError('no address')

it.each([
  ['one poison job on a busy queue', 2 * SECOND, (number) => number === 0 && bug, 1],
  ['one poison job on an idle queue', HOUR, () => bug, 1],
  ['three poison jobs on a quiet queue', MINUTE, (number) => [0, 2, 4].includes(number) && bug, 3],
])('no alert fires for %s, and the metrics count the retries', async (_, everyMs, errorOf, retries) => {
  const scrapes = await scrapesOf(everyMs, errorOf)
  for (const until of [12, 20, SCRAPES]) expect(evaluateRules(scrapes.slice(0, until), SCRAPE_MS).alerts).toEqual([])
  expect(scrapes.at(-1)).toContain(`millrace_queue_retries{queue="q"} ${retries}\n`)
})

it.each([
  ['a bad deploy', 2 * SECOND, () => bug],
  ['a bad deploy on a quiet queue', 2 * MINUTE, () => bug],
  ['a bad deploy that hits every third job', 2 * SECOND, (number) => number % 3 === 0 && bug],
  ['an outage', 2 * SECOND, () => new Outage()],
])('MillraceFailing fires for %s', async (_, everyMs, errorOf) => {
  expect(evaluateRules(await scrapesOf(everyMs, errorOf), SCRAPE_MS).alerts).toContain('MillraceFailing')
})
