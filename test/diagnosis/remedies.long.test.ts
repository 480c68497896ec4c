/**
 * Each case has one cause. It must give one banner, and the trouble must end when an operator does what that banner says. The operator
 * knows only the words of the remedy.
 */
import { type Finding, oneAtATime, RetryAfter } from 'millrace'
import { describe, expect, it } from 'vitest'
import { bannersOf } from '../../src/diagnosis/banners.ts'
import {
  type Deployment,
  forAcme,
  hang,
  type Plan,
  refuse,
  taking,
  withDeployment,
} from '../support/diagnosis/deployment.ts'
import { upTo, wait } from '../support/pipelines.ts'

const HEALTHY = { call: taking(200) }

/** Where a remedy names no amount, the operator is generous. */
const REMEDIES: readonly [RegExp, (deployment: Deployment, finding: Finding) => Promise<unknown>][] = [
  [/Start a worker/, (it) => it.deploy({ workers: 1 })],
  [/start more workers/i, (it) => it.deploy({ workers: 4 * it.plan.workers })],
  [/Resume the/, (it, { remedy }) => it.queue.resume({ key: remedy.action.key })],
  [/raise limits.maxClaimed/, (it) => it.queue.configure({ limits: { maxClaimed: 16 } })],
  [/raise perKey.concurrency/, (it) => it.queue.configure({ perKey: { concurrency: 16 } })],
  [/Raise the rate/, (it) => it.queue.configure({ rate: { limit: 16, perMs: 1_000 } })],
  [/Raise that limit/, (it) => it.deploy({ limit: 16 })],
  [/a lookAhead/, (it) => it.deploy(ordered(1_000))],
  [/perKey: \{\}/, (it) => it.queue.configure({ perKey: {} })],
  [/timeoutMs/, (it) => it.deploy({ timeoutMs: 5_000 })],
  [/runWorker/, (it) => it.deploy({ sink: 'runWorker' })],
  [/retry the message/i, (it, { remedy }) => it.queue.retry(remedy.action.id)],
  // The service of one tenant is not the operator's to mend.
  [/Fix the cause|Bring the service back|higher quota/, async (it) => it.plan.traffic.ben ?? it.deploy(HEALTHY)],
]

function ordered(lookAhead: number): Partial<Plan> {
  return { upstream: () => [oneAtATime({ by: ({ key }) => `of ${key}`, lookAhead })] }
}

const SLOW = { traffic: { none: 4 }, call: taking(500) }
const TENANTS = { backlog: { acme: 200 }, traffic: { acme: 1, ben: 2 } }
const HUNG = { ...TENANTS, call: forAcme(hang) }
const SMALL = { limits: { maxLength: 100 } }
const inLane = () => Promise.reject(new RetryAfter(600_000, { inPlace: true }))
const hangsAtTimes = (each) => (each.payload % 10 === 0 && each.attempt === 1 ? hang(each) : wait(200))

const TROUBLES: readonly [name: string, code: string, plan: Partial<Plan>, pause?: object][] = [
  ['no worker', 'no-consumer', { workers: 0, settings: SMALL }],
  ['too few lanes', 'falling-behind', { ...SLOW, lanes: 1 }],
  [
    'too few lanes, in a small queue',
    'falling-behind',
    { ...SLOW, lanes: 1, settings: { limits: { maxLength: 200 } } },
  ],
  [
    'too few lanes for a lone key',
    'falling-behind',
    { ...SLOW, traffic: { ben: 9 }, settings: { perKey: {} }, sink: 'runWorker' },
  ],
  ['a pause', 'paused', { settings: SMALL }, {}],
  ['a paused key', 'paused', { traffic: { ben: 2, cleo: 2 }, settings: { perKey: {} } }, { key: 'ben' }],
  ['maxClaimed', 'falling-behind', { ...SLOW, settings: { limits: { maxClaimed: 1 } } }],
  [
    'the limit of a key',
    'falling-behind',
    { ...SLOW, traffic: { ben: 6 }, lanes: 8, settings: { perKey: { concurrency: 2 } } },
  ],
  ['the rate of the queue', 'nearly-full', { ...SLOW, settings: { ...SMALL, rate: { limit: 2, perMs: 1_000 } } }],
  ['a rateLimit', 'falling-behind', { ...SLOW, limit: 2, publishReports: true }],
  [
    'a full look-ahead',
    'falling-behind',
    { ...TENANTS, ...ordered(10), call: forAcme(taking(900)), publishReports: true },
  ],
  ['calls that hang at times', 'stuck', { call: hangsAtTimes }],
  ['a key that hangs', 'stuck', HUNG],
  ['a key that hangs, with perKey', 'stuck', { ...HUNG, settings: { perKey: {} } }],
  ['a key that hangs, with runWorker', 'stuck', { ...HUNG, backlog: { acme: 1_200 }, sink: 'runWorker' }],
  ['a key that times out', 'failing', { ...HUNG, timeoutMs: 5_000 }],
  ['a key that waits in all lanes', 'limited', { ...TENANTS, call: forAcme(inLane) }],
  [
    'a bug',
    'failing',
    { call: () => Promise.reject(new TypeError('no address')), settings: { maxDeliveries: 20, ...SMALL } },
  ],
  ['an outage', 'failing', { call: refuse, sink: 'runWorker', settings: SMALL }],
]

/** `status` watches for two seconds, and an open dashboard for twenty. */
const VIEWS = {
  status: ({ queue }: Deployment) => wait(18_000).then(() => queue.diagnose()),
  'the dashboard': async ({ monitor }: Deployment) => {
    for (const _ of upTo(10)) await monitor.overview().then(() => wait(2_000))
    return (await monitor.history('jobs')).findings
  },
}

async function obey(deployment: Deployment, finding: Finding): Promise<void> {
  for (const [words, apply] of REMEDIES) if (words.test(finding.remedy.text)) await apply(deployment, finding)
}

/** The unfinished messages of all keys but `acme`, whose service stays bad. */
async function backlogOf({ queue }: Deployment): Promise<number> {
  let count = 0
  for (const state of ['ready', 'claimed', 'delayed'])
    for await (const { key } of queue.peek({ state, limit: 10_000 })) if (key !== 'acme') count += 1
  return count
}

describe.each(Object.entries(VIEWS))('%s', (_, look) => {
  it.each(TROUBLES)('ends the trouble of %s with the remedy of one banner, %s', (_, code, plan, pause = undefined) =>
    withDeployment(plan, async (deployment) => {
      if (pause) await deployment.queue.pause(pause)
      await wait(70_100)
      const banners = bannersOf(await look(deployment))
      const words = JSON.stringify(banners)
      expect(await backlogOf(deployment)).toBeGreaterThan(50)
      await obey(deployment, banners[0])
      await wait(60_000)
      expect(await backlogOf(deployment), words).toBeLessThan(12)
      expect(
        banners.map((each) => each.code),
        words,
      ).toEqual([code])
    }),
  )

  const LIMITED = { settings: { perKey: { concurrency: 2 } }, traffic: {} }

  it('gives no time for a backlog whose key hangs, keeps each code, and shows one banner', () => {
    const call = forAcme((each) => (each.payload < 2 && each.attempt === 1 ? hang(each) : wait(200)))
    return withDeployment({ ...LIMITED, backlog: { acme: 200, ben: 420 }, call }, async (deployment) => {
      await wait(20_100)
      const findings = await look(deployment)
      expect(JSON.stringify(findings)).not.toMatch(/will be gone|more workers\./)
      expect(findings.map(({ code }) => code)).toEqual(['stuck', 'catching-up', 'limited'])
      expect(bannersOf(findings)).toMatchObject([{ code: 'stuck' }])
      await obey(deployment, findings[0])
      await wait(60_000)
      expect(await deployment.queue.stats()).toMatchObject({ ackedTotal: 620 })
    })
  })

  it('gives the time that the slowest key needs for its backlog', () =>
    withDeployment(
      { ...LIMITED, backlog: { acme: 200, ben: 250 }, call: forAcme(taking(1_000)) },
      async (deployment) => {
        await wait(100)
        const [{ sentence }] = bannersOf(await look(deployment))
        await wait(1_000 * Number(/gone in about (\d+) s/.exec(sentence)[1]) - 5_000)
        expect((await deployment.queue.stats()).ready).toBeGreaterThan(0)
        await wait(10_000)
        expect((await deployment.queue.stats()).ready).toBe(0)
      },
    ))

  it('shows two banners for two causes', () => {
    const call = (each) => (each.payload === 0 ? hang(each) : wait(1_000))
    return withDeployment({ traffic: { none: 6 }, call }, async (deployment) => {
      await wait(30_100)
      expect(bannersOf(await look(deployment))).toMatchObject([{ code: 'stuck' }, { code: 'falling-behind' }])
    })
  })
})
