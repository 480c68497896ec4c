/** A worker whose calls fail with an ordinary error takes most of a backlog. The findings name it, and pause no other. */
import { circuitBreaker, type Finding, mergeMap, Queue, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../support/pipelines.ts'

const noProgram = () => wait(10).then(() => Promise.reject(new Error('spawn ffmpeg ENOENT')))
const taking = (ms: number) => () => wait(ms)

/** Starts `host-0` and so on, one for each handler, on a backlog. Resolves to the first finding after each wait. */
async function firstFindings(handlers, waitsMs: number[], { maxDeliveries = 5, upstream = () => [] } = {}) {
  const firsts: Finding[] = []
  await marbles(
    async () => {
      const options = { backend: memoryBackend(), maxDeliveries, onWarning() {} }
      const queue = new Queue('videos', options)
      await queue.enqueueAll(upTo(600).map((payload) => ({ payload })))
      const stop = new AbortController()
      const workers = handlers.map((handler, host) => {
        const source = new Queue('videos', { ...options, consumer: `host-${host}` }).source()
        const flow = source.pipe(...upstream(), mergeMap(handler, 2))
        return runWorker(flow, { signal: stop.signal, handleSignals: false, drainMs: 0, graceMs: 0 })
      })

      for (const ms of waitsMs) firsts.push((await wait(ms).then(() => queue.diagnose()))[0])
      stop.abort()
      await Promise.all(workers)
    },
    { maxFrames: 3_600_000, startAt: Date.UTC(2030, 0) },
  )
  return firsts
}

describe('diagnose()', () => {
  const NAMED = { sentence: expect.stringMatching(/^All calls of worker "host-0" have failed.*ENOENT$/) }

  it('names one broken host of three at its first report, in an alarm that advises no pause', async () => {
    const [first] = await firstFindings([noProgram, taking(500), taking(500)], [5_100])
    expect(first).toMatchObject({ ...NAMED, code: 'failing', severity: 'alarm' })
    expect(first.remedy).toEqual({
      text: expect.stringMatching(/^Stop that worker\. No message is lost/),
      action: { verb: 'dead', queue: 'videos' },
    })
  })

  it('still names that host when it has had only retries for minutes, beside long calls', async () => {
    const handlers = [noProgram, taking(20_000), taking(20_000)]
    const firsts = await firstFindings(handlers, [26_000, 60_000, 60_000], { maxDeliveries: 25 })
    expect(firsts).toMatchObject([NAMED, NAMED, NAMED])
  })

  it('advises no breaker to workers that have one', async () => {
    const upstream = () => [circuitBreaker({ failures: 5_000, windowMs: 60_000, halfOpenAfterMs: 30_000 })]
    const [first] = await firstFindings([noProgram, taking(500)], [5_100], { upstream })
    expect(first).toMatchObject({ ...NAMED, severity: 'alarm' })
    expect(first.remedy.text).not.toContain('circuitBreaker')
  })

  it.each([
    ['all workers fail', [noProgram, noProgram, noProgram]],
    ['most workers fail', [noProgram, noProgram, taking(500)]],
    ['the other workers have not yet ended a call', [noProgram, taking(60_000), taking(60_000)]],
  ])('advises the pause if %s', async (_, handlers) => {
    const [first] = await firstFindings(handlers, [5_100])
    expect(first).toMatchObject({ severity: 'alarm', remedy: { pauseFirst: true } })
  })
})
