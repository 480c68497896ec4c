/** The findings of `runWorker` are true while one tenant is down. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { Outcomes } from '../../src/engine/observe/outcomes.ts'
import { hang, type Plan, refuse, taking, withDeployment } from '../support/diagnosis/deployment.ts'
import { upTo, wait } from '../support/pipelines.ts'

const NOTE = { code: 'failing', severity: 'note', sentence: expect.stringMatching(/^Key "acme" has failed for/) }
const saying = (words: RegExp) => ({ sentence: expect.stringMatching(words) })

function service(healthy: Plan['call'], more: Partial<Plan> = {}): Partial<Plan> {
  const traffic = { acme: 1, ...Object.fromEntries(upTo(6).map((n) => [`tenant-${n}`, 1])) }
  const call = (each) => (each.key === 'acme' ? refuse() : healthy(each))
  return { sink: 'runWorker', settings: { perKey: {} }, backlog: { acme: 100 }, traffic, lanes: 8, call, ...more }
}

it.each([true, false])('a dead tenant is only a note, with publishReports: %s', (publishReports) =>
  withDeployment(service(taking(100), { publishReports }), async ({ queue }) => {
    await wait(40_300)
    expect(await queue.diagnose()).toMatchObject([NOTE])
  }),
)

it('a dead tenant hides no overload', () =>
  withDeployment(service(taking(2_000), { lanes: 4 }), async ({ queue }) => {
    await wait(40_300)
    const remedy = { text: expect.stringMatching(/^Start more workers/) }
    expect(await queue.diagnose()).toMatchObject([{ code: 'falling-behind', severity: 'warning', remedy }, NOTE])
  }))

it.each([true, false])(
  'a dead tenant does not hide that nearly all calls fail, with publishReports: %s',
  (publishReports) => {
    const expired = () => wait(100).then(() => Promise.reject(new Error('HTTP 401')))
    return withDeployment(service(expired, { publishReports }), async ({ queue }) => {
      await wait(6_300)
      const [first] = await queue.diagnose()
      expect(first).toMatchObject({
        ...saying(/^Nearly all calls fail.*HTTP 401$/),
        remedy: { action: { verb: 'run-retries' } },
      })
      expect((await queue.stats()).dead).toBe(0)
      expect(first.remedy.text).not.toMatch(/no more|dead letters/)
    })
  },
)

it('the pause comes first when nearly all calls fail, and the messages have few attempts', () => {
  const call = () => wait(100).then(() => Promise.reject(new Error('HTTP 401')))
  return withDeployment({ backlog: { none: 400 }, settings: { maxDeliveries: 5 }, call }, async ({ queue }) => {
    await wait(2_000)
    expect((await queue.diagnose())[0]).toMatchObject({ severity: 'alarm', remedy: { pauseFirst: true } })
  })
})

it('a backlog that dies is not said to shrink', () => {
  const call = () => wait(100).then(() => Promise.reject(new TypeError('no address')))
  return withDeployment({ backlog: { none: 400 }, settings: { maxDeliveries: 1 }, call }, async ({ queue }) => {
    await wait(2_000)
    expect(await queue.diagnose()).toMatchObject([saying(/^Nearly all calls fail/)])
  })
})

it('an outage of all tenants names its own error, and goes with its cause', () => {
  let isDown = false
  const call = () => (isDown ? Promise.reject(new Error('no gateway', { cause: { status: 503 } })) : wait(100))
  return withDeployment(service(call, { workers: 2 }), async ({ queue }) => {
    await wait(20_300)
    isDown = true
    await wait(20_000)
    expect(await queue.diagnose()).toMatchObject([saying(/^Step "send" has waited out an outage.*no gateway/)])
    isDown = false
    await wait(60_000)
    expect(await queue.diagnose()).toMatchObject([NOTE])
  })
})

it('a finding names the one worker whose calls fail, and blames no key', () =>
  withDeployment(service(taking(1_500)), async ({ queue, backend }) => {
    const broken = new Queue('jobs', { backend, consumer: 'pod-4', onWarning: () => {} })
    const stop = new AbortController()
    const working = broken.runWorker(refuse, {
      name: 'send',
      concurrency: 8,
      signal: stop.signal,
      handleSignals: false,
    })
    await wait(60_300)
    const [first, ...others] = await queue.diagnose().finally(() => stop.abort())
    expect(first).toMatchObject(saying(/^All calls of worker "pod-4" have failed.*ECONNREFUSED/))
    expect(JSON.stringify(others)).not.toContain('Tell the owner')
    await working
  }))

it('no finding names a healthy worker that gets only probes', () =>
  withDeployment(service(taking(100), { workers: 3, backlog: {} }), async ({ queue }) => {
    for (const _ of upTo(4)) expect(await wait(30_300).then(() => queue.diagnose())).toMatchObject([NOTE])
  }))

it('a dead tenant does not pass for the cause of a bad deploy', () =>
  withDeployment(service(taking(100)), async (deployment) => {
    await wait(10_000)
    await deployment.deploy(service(() => Promise.reject(new TypeError('no address'))))
    await wait(20_000)
    await deployment.queue.pause()
    await wait(6_000)
    expect(await deployment.queue.diagnose()).toMatchObject([{ code: 'paused' }, saying(/no address$/), NOTE])
  }))

it('a remedy names no setting that the workers have', () => {
  const plan = service(hang, { backlog: { ben: 9 }, traffic: { cleo: 1 }, lanes: 1, timeoutMs: 600_000 })
  return withDeployment(plan, async ({ queue }) => {
    await wait(70_000)
    const findings = await queue.diagnose()
    expect(findings[0].code).toBe('stuck')
    expect(JSON.stringify(findings)).not.toMatch(/timeoutMs|runWorker|perKey/)
  })
})

it('a report keeps the text of an error, and lets go of the error', async () => {
  setFlagsFromString('--expose-gc')
  const outcomes = new Outcomes()
  const error = new WeakRef(new Error('bad gateway'))
  outcomes.onFailed(1, error.deref())
  await new Promise(setImmediate)
  runInNewContext('gc')()
  expect([error.deref(), outcomes.read(0).lastError]).toEqual([undefined, 'Error: bad gateway'])
})
