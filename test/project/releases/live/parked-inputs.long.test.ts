/** Parked inputs, invalid inputs and the UUIDs of a retried run, across a deploy from the last release and a rollback to it. */
import { fileURLToPath } from 'node:url'
import * as today from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { Child } from '../../../support/child.ts'
import { startStores, WORKFLOW_KINDS } from '../../../support/releases/stores/stores.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { openCrawl } from './children/crawl.js'
import { codeOf } from './process.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })
const PROGRAM = fileURLToPath(new URL('children/crawl-worker.mjs', import.meta.url))
const CRAWLED = { state: 'done', result: ['done', 'done', 'done', 'done', 'failed', 'done'] }

describe.each(WORKFLOW_KINDS)('on %s', (kind) => {
  function open() {
    const store = empty(kind)
    const service = { calls: [] as number[], isDown: (_: unknown): boolean => false }
    const crawl = openCrawl(today, store.backend(), service)
    const untilStep = (name: string) =>
      until(`${name} has begun`, async () => (await crawl.runs.status('r'))?.steps.some((step) => step.name === name))

    /** Starts a process of the last release. Returns the function that sends it a command, which resolves to its calls so far. */
    function startOld(...failing: string[]) {
      const child = new Child<{ command: string; calls: number[] }>(PROGRAM, [codeOf(NEWEST), store.url, ...failing])
      return async (command: string) => {
        child.tell(command)
        return (await child.hear((said) => said.command === command)).calls
      }
    }
    return { ...crawl, service, untilStep, startOld }
  }

  /** Today's workers have parked at least the first two pages, in an outage of all pages. */
  async function withParkedInputs() {
    const crawl = open()
    crawl.service.isDown = () => true
    const stop = crawl.work()
    await crawl.runs.start('crawl', { id: 'r' })
    await until('two inputs are parked', async () => (await crawl.pages.stats()).enqueuedTotal >= 4).finally(stop)
    crawl.service.isDown = () => false
    return crawl
  }

  it('each parked input runs once after the outage', async () => {
    const { work, runs, service } = await withParkedInputs()
    const stop = work()
    expect(await runs.outcome('r').finally(stop)).toEqual(CRAWLED)
    expect(service.calls.toSorted()).toEqual([0, 1, 2, 3, 5])
  })

  it('a rollback loses no parked input, and a retry of their messages lets the map end', async () => {
    const { runs, startOld } = await withParkedInputs()
    const tell = startOld()
    await tell('resumeParked')
    expect(await runs.outcome('r')).toEqual(CRAWLED)
    expect((await tell('stop')).toSorted()).toEqual([0, 1, 2, 3, 5])
  })

  it('a second deploy resumes the inputs that have stayed parked during a rollback', async () => {
    const { runs, pages, work, service, startOld } = await withParkedInputs()
    const tell = startOld()
    await tell('resumeOne')
    await until('the last release has fetched a page', async () => (await pages.stats()).forwardedTotal > 0)
    const oldCalls = await tell('stop')
    const stop = work()
    expect(await runs.outcome('r').finally(stop)).toEqual(CRAWLED)
    expect([...oldCalls, ...service.calls].toSorted()).toEqual([0, 1, 2, 3, 5])
  })

  it('a mapSettled that the last release has failed as a whole keeps its result in a replay', async () => {
    const { runs, work, untilStep, startOld } = open()
    const tell = startOld()
    await runs.start('invalid', { id: 'r' })
    await untilStep('go').then(() => tell('stop'))
    const stop = work()
    await runs.send('r', 'go')
    expect(await runs.outcome('r').finally(stop)).toEqual({ state: 'done', result: ['failed', 'failed'] })
  })

  async function withFailedPayroll() {
    const crawl = open()
    const tell = crawl.startOld('Bob')
    await crawl.runs.start('payroll', { id: 'r' })
    await crawl.runs.outcome('r')
    return { ...crawl, tell }
  }

  it("today's retry of a run that has failed in the last release keeps its keys, and gives Bob a new one", async () => {
    const { runs, work, tell } = await withFailedPayroll()
    await tell('stop')
    const stop = work()
    await runs.retry('r')
    await runs.send('r', 'go')
    const { result } = await runs.outcome('r').finally(stop)
    expect(result.map(({ drawn }) => drawn)).toEqual(result.map(({ paid }) => paid))
    expect(new Set(result.map(({ paid }) => paid)).size).toBe(3)
  })

  it('a run that the last release has retried keeps the keys that it has drawn since', async () => {
    const { runs, work, untilStep, tell } = await withFailedPayroll()
    await tell('recover')
    await runs.retry('r')
    await untilStep('go').then(() => tell('stop'))
    const stop = work()
    await runs.send('r', 'go')
    const [ada, bob] = (await runs.outcome('r').finally(stop)).result
    expect([ada.drawn, bob.drawn]).toEqual([ada.paid, bob.paid])
  })
})
