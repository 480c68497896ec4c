/** Real pipelines run in virtual time. promtool evaluates `scaling.yml` on their scraped metrics, and the test scales as KEDA would. */
import { adaptive, batch, bulkhead, flatMapPayload, mapPayload, RetryAfter } from 'millrace'
import { describe, expect, it } from 'vitest'
import { metricsOf } from '../../../src/http/dashboard/monitor/metrics.ts'
import {
  type Deployment,
  forAcme,
  hang,
  type Plan,
  refuse,
  taking,
  withDeployment,
} from '../../support/diagnosis/deployment.ts'
import { evaluateRules } from '../../support/http/monitor/promtool.ts'
import { upTo, wait } from '../../support/pipelines.ts'

const SCRAPES = 20
/** No multiple of the producers' second, so the scrapes see all phases of the traffic. */
const SCRAPE_MS = 15_130

async function scrape(monitor: Deployment['monitor'], count = SCRAPES): Promise<string[]> {
  const scrapes: string[] = []
  for (const _ of upTo(count)) scrapes.push((await Promise.all([metricsOf(monitor), wait(SCRAPE_MS)]))[0].text)
  return scrapes
}

/** Scrapes for five minutes. Fulfils with the last values of the two rules. */
async function wantedBy({ monitor }: Deployment): Promise<ReturnType<typeof evaluateRules>> {
  return evaluateRules(await scrape(monitor), SCRAPE_MS)
}

const ofJobs = (text: string) => text.replaceAll(/^.*queue="other-.*$/gm, '')

const WORKER = { sink: 'runWorker' } as const
const BATCHES = { upstream: () => [batch({ size: 50, withinMs: 20_000 })], lanes: 1 }
const SPLIT = { upstream: () => [flatMapPayload(() => upTo(4))], traffic: { none: 1 } }
const KEYS = { settings: { perKey: {} }, traffic: { acme: 2, ben: 1 } }

it.each<[string, Partial<Plan>, number | undefined]>([
  ['an idle queue', { traffic: {} }, 0],
  ['messages without a worker', { workers: 0 }, 1],
  ['a nearly idle worker with batches', BATCHES, 1],
  ['three nearly idle workers with a split', { ...SPLIT, workers: 3 }, 1],
  ['one long message', { backlog: { none: 1 }, traffic: {}, lanes: 1, call: taking(900_000) }, 1],
  ['a backlog of long messages', { backlog: { none: 50 }, traffic: {}, call: taking(900_000) }, 2],
  ['workers without reports', { publishReports: false }, undefined],
])('knows the workers for %s', (_, plan, workers) =>
  withDeployment({ ...WORKER, ...plan }, async (deployment) =>
    expect((await wantedBy(deployment)).workers).toBe(workers),
  ),
)

it.each<[string, Partial<Plan>]>([
  ['a handler', { call: taking(4_000) }],
  ['batches', { upstream: () => [batch({ size: 5, withinMs: 20_000 })], lanes: 1, call: taking(5_000) }],
  ['a split', { ...SPLIT, call: taking(2_000) }],
  ['a slow stage', { upstream: () => [mapPayload(taking(1_000), { concurrency: 1 })], lanes: 16 }],
  ['a lone key', { ...KEYS, traffic: { acme: 2 }, lanes: 8, call: taking(6_000) }],
])('clears the backlog of %s with twice the load of one worker, and then keeps about three', (_, plan) =>
  withDeployment({ ...WORKER, ...plan }, async (deployment) => {
    const { workers } = await wantedBy(deployment)
    expect(workers).toBeOneOf([4, 5])
    await deployment.deploy({ workers })
    await wait(300_000)
    expect((await deployment.queue.stats()).ready).toBeLessThan(3)
    expect((await wantedBy(deployment)).workers).toBeOneOf([3, 4])
  }),
)

describe('quiet workers, which publish once a minute,', () => {
  const QUIET = { ...WORKER, workers: 3, otherQueues: 12, traffic: { none: 1 }, call: taking(50) }

  it('are in each scrape, raise no alert, and are wanted', () =>
    withDeployment(QUIET, async ({ monitor }) => {
      await wait(6_000)
      const scrapes = await scrape(monitor, 2 * SCRAPES)
      for (const text of scrapes) expect(text).toMatch(/^millrace_queue_busy_workers\{queue="jobs"\} 0\.0[1-9]/m)
      expect(evaluateRules(scrapes.map(ofJobs), SCRAPE_MS)).toMatchObject({ alerts: [], workers: 1 })
    }))

  it('get help when their load grows', () =>
    withDeployment(
      { ...QUIET, workers: 1, call: ({ payload }) => wait(payload < 20 ? 50 : 8_000) },
      async ({ monitor }) =>
        expect(evaluateRules((await scrape(monitor)).map(ofJobs), SCRAPE_MS).workers).toBeOneOf([4, 5]),
    ))

  it('raise the alert of a queue without workers when they have gone', () =>
    withDeployment(QUIET, async (deployment) => {
      await wait(70_000)
      await deployment.deploy({ workers: 0 })
      const scrapes = await scrape(deployment.monitor, 2 * SCRAPES)
      expect(evaluateRules(scrapes.map(ofJobs), SCRAPE_MS).alerts).toContain('MillraceNoConsumer')
    }))
})

const fromMessage20 = (trouble) => (each) => ([each].flat()[0].payload < 20 ? wait(200) : trouble(each))

it.each<[string, Partial<Plan>]>([
  ['a shared rateLimit', { limit: 1 }],
  ['a rateLimit on parts', { ...SPLIT, limit: 1 }],
  ['the rate of the queue', { settings: { rate: { limit: 1, perMs: 1_000 } } }],
  ['the limit of a key', { ...KEYS, settings: { perKey: { concurrency: 1 } }, call: forAcme(taking(1_000)) }],
  ['cooldowns', { call: fromMessage20(() => Promise.reject(new RetryAfter(7_000))) }],
  ['an outage', { call: fromMessage20(refuse) }],
  ['an outage downstream of a split', { ...SPLIT, call: refuse }],
  ['calls that time out', { call: fromMessage20(hang), timeoutMs: 5_000 }],
  ['calls that time out under run', { call: fromMessage20(hang), timeoutMs: 5_000, sink: 'run', publishReports: true }],
  ['calls that hang', { call: fromMessage20(hang) }],
  ['the outage of one key', { ...KEYS, call: forAcme(hang), timeoutMs: 5_000 }],
  ['a key that hangs', { ...KEYS, call: forAcme(hang) }],
])('adds no worker for %s', (_, plan) =>
  withDeployment({ ...WORKER, workers: 2, ...plan }, async (deployment) => {
    const { workers, lanes } = await wantedBy(deployment)
    const { ready, delayed } = await deployment.queue.stats()
    expect(ready + delayed).toBeGreaterThan(100)
    expect(workers).toBeOneOf([1, 2])
    expect(lanes).toBeLessThanOrEqual(2 * deployment.plan.lanes)
  }),
)

it('adds no worker for a service that adaptive has found saturated', () => {
  const slots = upTo(4).map(() => Promise.resolve())
  const call = () => {
    slots.push(slots.shift().then(taking(1_000)))
    return slots.at(-1)
  }
  const plan = { ...WORKER, traffic: { none: 6 }, lanes: adaptive({ max: 64 }), call }
  return withDeployment(plan, async (deployment) => expect((await wantedBy(deployment)).workers).toBe(1))
})

it('adds workers for the other keys during the outage of one key', () => {
  const call = ({ key }) => (key === 'acme' ? refuse() : wait(4_000))
  return withDeployment({ ...WORKER, ...KEYS, traffic: { acme: 1, ben: 1, cleo: 1 }, call }, async (deployment) =>
    expect((await wantedBy(deployment)).workers).toBeGreaterThan(1),
  )
})

it('adds workers for a bulkhead, which limits only its own worker', () => {
  const plan = { ...WORKER, ...KEYS, upstream: () => [bulkhead({ concurrency: 1 })], call: taking(1_500) }
  return withDeployment(plan, async (deployment) => expect((await wantedBy(deployment)).workers).toBeGreaterThan(1))
})
