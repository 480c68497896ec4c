/** What an operator sees of an outage, and what each remedy does. */
import { flatMapPayload, Outage, outlastOutages, RetryAfter } from 'millrace'
import { describe, expect, it } from 'vitest'
import { readPipelines } from '../../../src/diagnosis/pipelines.ts'
import { describeReason } from '../../../src/engine/observe/causes/describe.ts'
import { looksLikeOutage } from '../../../src/engine/recovery/symptoms/stored-errors.ts'
import { outageLine } from '../../../src/engine/store/stored-wait.ts'
import { duringOutage, MINUTE, PLACES, REFUSED, refuse } from '../../support/diagnosis/outage-scene.ts'
import { pass } from '../../support/fake-clock.ts'
import { untilAborted } from '../../support/stages/calls.ts'

const HEAD = 'Step "charge" has waited out an outage for 2 min. Its messages do not use up attempts meanwhile.'
const WORDS = {
  delay: 'is delayed until its next probe (a test call).',
  backlog: 'is delayed until its next probe (a test call).',
  lane: 'waits in a concurrency slot of "w0".',
  'lane, as parts': 'waits in a concurrency slot of "w0".',
}
const idIn = ({ sentence }) => /Message "(\w+)"/.exec(sentence)?.[1]
const byTurns = (n: number) => (n % 2 ? 'ben' : 'anna')

describe.each(Object.entries(PLACES))('in a %s', (place, setting) => {
  it.each([false, true])('one finding and `why` say who waits, with publishReports: %s', (publishReports) =>
    duringOutage({ ...setting, sink: { publishReports } }, async ({ queue, why }) => {
      await pass(2.1 * MINUTE)
      const findings = await queue.diagnose()
      const id = idIn(findings[0])
      const sentence = `${HEAD} Message "${id}" ${WORDS[place]} Cause: ${REFUSED}`
      expect(findings).toMatchObject([{ code: 'failing', severity: 'warning', sentence }])
      const { reason, notes, remedy } = await why(id)
      expect(reason).toContain(WORDS[place])
      expect(notes.slice(0, 2)).toEqual([HEAD, `Cause: ${REFUSED}`])
      expect(remedy).toEqual(findings[0].remedy)
    }),
  )

  it('the work goes on when the service is back, and at once after an action', () =>
    duringOutage(setting, async ({ queue, service, apply }) => {
      await pass(2.1 * MINUTE)
      const [{ remedy }] = await queue.diagnose()
      let successes = 0
      service.call = () => ++successes
      if (remedy.action) await apply(remedy)
      await pass(remedy.action ? 100 : MINUTE / 2)
      expect(successes).toBeGreaterThan(0)
      await pass(3 * MINUTE)
      expect(await queue.stats()).toMatchObject({ ackedTotal: setting.messages, dead: 0 })
      expect(await queue.diagnose()).toEqual([])
    }))

  it('the finding advises no cancel, and a cancel gives up only its message', () =>
    duringOutage(setting, async ({ queue, service, why }) => {
      await pass(2.1 * MINUTE)
      const [finding] = await queue.diagnose()
      expect(finding.remedy.text).not.toContain('cancel')
      await queue.cancel(idIn(finding))
      await pass(100)
      expect((await why(idIn(finding))).reason).toMatch(/^was cancelled/)
      service.call = () => {}
      await pass(MINUTE)
      expect(await queue.stats()).toMatchObject({ ackedTotal: setting.messages - 1, cancelledTotal: 1 })
    }))
})

it.each([
  ['a probe', PLACES.backlog, 'm399', /^is delayed until its next probe/, 'retry'],
  ['a stage', PLACES.lane, 'm5', /^waits in a concurrency slot/, undefined],
  ['busy lanes', PLACES.lane, 'm39', /^is ready, but an outage is blocking/, undefined],
  [
    'the order of its key',
    { messages: 9, keyOf: byTurns, options: { perKey: { concurrency: 1 } } },
    'm8',
    /^is ready, but an outage is blocking/,
    'retry',
  ],
])('a message behind %s is explained by the outage, which is an alarm after 5 min', (_, setting, id, reason, verb) =>
  duringOutage(setting, async ({ queue, why }) => {
    await pass(6 * MINUTE)
    expect(await queue.diagnose()).toMatchObject([{ code: 'failing', severity: 'alarm' }])
    const advice = await why(id)
    expect([advice.reason, advice.remedy.action?.verb]).toEqual([expect.stringMatching(reason), verb])
    expect(advice.notes).toContain(`Cause: ${REFUSED}`)
    expect(JSON.stringify(advice)).not.toMatch(/RetryAfter|hangs|consumers/)
  }),
)

it('a message in a lane gets the resume as its remedy while its queue cools down, because a retry would wait too', () =>
  duringOutage(PLACES.lane, async ({ queue, service, why, apply }) => {
    await pass(MINUTE)
    const id = idIn((await queue.diagnose())[0])
    // Leaves the store as a worker does that has held a fresh message back.
    const fresh = await queue.receive()
    fresh.log(outageLine({ step: 'charge', ms: MINUTE, error: REFUSED }))
    await fresh.fail(new RetryAfter(MINUTE))
    const { reason, remedy } = await why(id)
    expect([reason, remedy.action.verb]).toEqual([WORDS.lane, 'resume'])
    service.call = () => {}
    await apply(remedy)
    await pass(MINUTE / 2)
    expect((await queue.stats()).ackedTotal).toBe(PLACES.lane.messages)
  }))

it('the remedy for one key resumes only that key, and a full queue is not advised more workers', () => {
  const call = ({ key }) => key === 'anna' && refuse()
  const options = { perKey: {}, limits: { maxLength: 900 } }
  return duringOutage(
    { messages: 900, keyOf: (n) => (n < 9 ? 'ben' : 'anna'), call, options },
    async ({ queue, why }) => {
      await pass(MINUTE)
      const findings = await queue.diagnose()
      const remedyOf = (code: string) => findings.find((each) => each.code === code).remedy
      const resume = { verb: 'resume', queue: 'orders', key: 'anna', keepPause: true }
      expect([remedyOf('failing').action, (await why('m899')).remedy.action]).toEqual([resume, resume])
      expect(remedyOf('nearly-full').text).toContain('more workers will not help')
    },
  )
})

describe('an outage hides no other trouble:', () => {
  it('a hung handler of another key', () => {
    const call = (delivery) => (delivery.key === 'anna' ? refuse() : untilAborted(delivery))
    return duringOutage({ messages: 2, keyOf: byTurns, call }, async ({ queue }) => {
      await pass(6 * MINUTE)
      expect(await queue.diagnose()).toMatchObject([{ code: 'failing' }, { remedy: { action: { id: 'm1' } } }])
    })
  })

  it('a RetryAfter of another key', () => {
    const call = ({ key }) => (key === 'anna' ? refuse() : Promise.reject(new RetryAfter(9 * MINUTE)))
    return duringOutage({ messages: 2, keyOf: byTurns, call, options: { perKey: {} } }, async ({ queue, why }) => {
      await pass(MINUTE)
      expect(await queue.diagnose()).toMatchObject([{ code: 'failing' }, { code: 'limited' }])
      expect((await why('m1')).reason).toContain('RetryAfter')
    })
  })

  it('dead letters', () => {
    const call = ({ id }) => (id === 'm0' ? refuse() : Promise.reject(new Error('no paper')))
    return duringOutage({ messages: 2, call, options: { maxDeliveries: 1 } }, async ({ queue }) => {
      await pass(MINUTE)
      expect((await queue.diagnose()).map(({ sentence }) => sentence)).toEqual([
        expect.stringMatching(/^Step .*ECONNREFUSED/),
        expect.stringMatching(/^1 message died .*no paper$/),
      ])
    })
  })

  it('workers that have gone', () =>
    duringOutage(PLACES.backlog, async ({ queue, stop }) => {
      await pass(MINUTE)
      await stop()
      await pass(MINUTE)
      expect(await queue.diagnose()).toMatchObject([{ code: 'no-consumer' }])
    }))
})

it.each([
  ['with perKey', { perKey: {} }],
  ['without perKey', {}],
])('a failing key does not hide that the workers have gone, %s', (_, options) => {
  const call = () => Promise.reject(new Error('HTTP 500'))
  return duringOutage({ messages: 5, keyOf: () => 'gone', call, options }, async ({ queue, stop }) => {
    await pass(180 * MINUTE)
    expect(await queue.diagnose()).toMatchObject([{ code: 'failing' }])
    await stop()
    await queue.enqueue(5, { key: 'gone' })
    for (const minutes of [2, 120]) {
      await pass(minutes * MINUTE)
      expect((await queue.diagnose())[0]).toMatchObject({ code: 'no-consumer', severity: 'alarm' })
    }
  })
})

it('the slow calls after an outage are no outage, although their logs tell of one', () =>
  duringOutage({ messages: 12 }, async ({ queue, service, why }) => {
    await pass(MINUTE)
    service.call = () => pass(40_000)
    await pass(50_000)
    expect((await queue.diagnose()).filter(({ code }) => code !== 'catching-up')).toEqual([])
    const { value } = await queue.peek({ state: 'claimed' }).next()
    expect((await why(value.id)).reason).toMatch(/^calls the service again in "w0"/)
  }))

it('the report keeps an outage while its probes hang', () =>
  duringOutage(
    { messages: 40, call: untilAborted, step: { timeoutMs: 2 * MINUTE }, sink: { publishReports: true } },
    async ({ backend, queue }) => {
      await pass(5.9 * MINUTE)
      const [{ bottleneck }] = await readPipelines(backend, 'orders')
      expect(bottleneck.sentence).toMatch(/^Messages wait out an outage in "charge"/)
      expect(await queue.diagnose()).toMatchObject([{ sentence: expect.stringMatching(/^Step "charge".*ran longer/) }])
    },
  ))

describe('the warning and the finding of a dead letter', () => {
  const http500 = () => Promise.reject(new Error('HTTP 500'))
  const lacking = { messages: 1, policy: [], options: { maxDeliveries: 2 } }

  it.each([
    ['name outlastOutages after a refused connection', lacking, true],
    ['name it after a 500 of a part', { ...lacking, call: http500, upstream: [flatMapPayload(() => [1])] }, true],
    ['do not name it after another error', { ...lacking, call: () => Promise.reject(new Error('500 euros')) }, false],
    ['do not name it to a worker that has it', { messages: 1, call: http500, options: { maxDeliveries: 2 } }, false],
  ])('%s', (_, setting, isNamed) =>
    duringOutage({ policy: [outlastOutages({ maxMs: 20_000 })], ...setting }, async ({ queue, warnings }) => {
      await pass(MINUTE)
      const [{ sentence, remedy }] = await queue.diagnose()
      expect(sentence).toMatch(/^1 message died/)
      const warning = warnings.find((each) => each.startsWith('MILLRACE_DEAD_LETTER'))
      expect([warning, remedy.text].map((text) => text.includes('outlastOutages'))).toEqual([isNamed, isNamed])
    }),
  )
})

it.each([
  [new Outage('closed'), true],
  [new Error('save', { cause: new Outage() }), true],
  [Object.assign(new Error('connect ECONNREFUSED 10.0.0.1:5432'), { code: 'ECONNREFUSED' }), true],
  [Object.assign(new Error('the database system is starting up'), { code: '57P03' }), true],
  [Object.assign(new Error('Request failed with status code 503'), { status: 503 }), true],
  [Object.assign(new Error('no'), { $metadata: { httpStatusCode: 502 } }), true],
  [new DOMException('The operation was aborted', 'TimeoutError'), true],
  [new Error('14 UNAVAILABLE: no healthy upstream'), true],
  [Object.assign(new Error('"timed out" is no integer'), { code: '22P02' }), false],
  [Object.assign(new Error('duplicate key'), { code: '23505' }), false],
  [Object.assign(new Error('order 503 is unknown'), { status: 404 }), false],
])('the stored text of %s looks like an outage: %s', (error, expected) =>
  expect(looksLikeOutage(describeReason(error))).toBe(expected),
)
