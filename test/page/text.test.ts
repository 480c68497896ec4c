/** The pure parts of the page: addresses, formats, the layout of JSON, the order of the overview, and the stages of a run. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Severity } from '../../src/contract/monitoring/finding.ts'
import type { QueueSummary } from '../../src/http/dashboard/answers.ts'
import { keyIn, links, parseAddress } from '../../src/page/text/address.ts'
import { dateAndTime, exactDuration, relative, size } from '../../src/page/text/format.ts'
import { layOut } from '../../src/page/text/json.ts'
import { labelOfRun } from '../../src/page/text/labels.ts'
import { asShown } from '../../src/page/text/letters.ts'
import { queueTitle } from '../../src/page/text/names.ts'
import { shareOf } from '../../src/page/text/progress.ts'
import { inPlainWords } from '../../src/page/text/results.ts'
import { ownFramesOf } from '../../src/page/text/stack.ts'
import { entriesOf } from '../../src/page/views/overview/order.ts'
import { summaryOf } from '../../src/page/views/overview/summary.ts'
import { latestRate } from '../../src/page/views/queue/rates.ts'
import { stagesOf } from '../../src/page/views/workflows/stages.ts'

const SEEDED = { seed: 1, numRuns: 200 }

it.each([
  ['Not started', {}],
  ['Queued', { queued: { reason: 'turn' } }],
  ['Running', { startedAt: 0 }],
])('an open run reads "%s" with %j', (text, fields) => {
  expect(labelOfRun({ state: 'running', ...fields } as never)[0]).toBe(text)
})

describe('an address', () => {
  it('gives back any name, id and filter, after a browser has parsed it', async () => {
    const name = fc.oneof(
      fc.constantFrom('a/b', '#', '%2F', '50%', '?x=1&y', '..', 'a+b c', '🙂', '\u202eabc', 'key=1'),
      fc.string({ unit: 'binary', minLength: 1, maxLength: 200 }),
    )
    const parsed = (href: string) => parseAddress(new URL(href, 'http://localhost/ops').hash)
    const roundTrip = fc.property(name, name, (queue, text) => {
      expect(parsed(links.message(queue, text)).path).toEqual(['queues', queue, 'messages', text])
      expect(parsed(links.queue(queue, { search: text }))).toEqual({ path: ['queues', queue], query: { search: text } })
    })
    await fc.assert(roundTrip, SEEDED)
  })

  it('leaves out empty filters', () => {
    expect(links.queue('orders', { state: 'ready', search: '', after: undefined })).toBe('#/queues/orders?state=ready')
  })

  it('takes a broken escape as it stands', () => {
    expect(parseAddress('#/queues/50%').path).toEqual(['queues', '50%'])
  })

  it('holds a key only in the form that the command prints', () => {
    expect(keyIn('#key=a+b%2F=')).toBe('a+b/=')
    expect(keyIn('#/queues/orders?key=a')).toBeUndefined()
  })
})

describe('the layout of JSON', () => {
  const laidOut = (json: string) =>
    layOut(json)
      .map(({ text }) => text)
      .join('')

  it('is that of JSON.stringify with two spaces', async () => {
    const agrees = fc.property(fc.jsonValue({ maxDepth: 5 }), (value) => {
      expect(laidOut(JSON.stringify(value))).toBe(JSON.stringify(value, undefined, 2))
    })
    await fc.assert(agrees, SEEDED)
  })

  it('keeps each digit of a number', () => {
    expect(laidOut('[12345678901234567890,1e400,1.0]')).toBe('[\n  12345678901234567890,\n  1e400,\n  1.0\n]')
  })

  it('shows the beginning of a text that was cut inside a string', () => {
    expect(laidOut('{"a":"b, c')).toBe('{\n  "a": "b, c')
  })

  it('grows in step with a text of only brackets', () => {
    expect(laidOut('['.repeat(10_000)).length).toBeLessThan(500_000)
  })
})

describe('formats', () => {
  it('write settings exactly', () => {
    expect([0, 250, 90_000, 120_000, 86_400_000].map(exactDuration)).toEqual(['0 s', '250 ms', '90 s', '2 min', '1 d'])
    expect([0, 1, 1536, 1_048_576].map(size)).toEqual(['0 bytes', '1 byte', '1.5 KiB', '1 MiB'])
  })

  it('call an instant behind the last date never', () => {
    expect([relative(9e15, 0), dateAndTime(9e15)]).toEqual(['never', 'never'])
  })

  it('name a group by its topic', () => {
    expect(queueTitle('@topic/news/eu/a%2Fb')).toBe('news › eu/a%2Fb')
    expect(['@topic/eu%2Fnews/mail', 'eu%2Forders'].map(queueTitle)).toEqual(['eu/news › mail', 'eu%2Forders'])
  })
})

describe('the overview', () => {
  const findingsOf = (severity?: Severity) => (severity ? [{ code: 'stuck', severity }] : []) as never
  const queue = (name: string, severity?: Severity) => {
    const [topic, group] = name.split('/')
    return { name, ...(group && { topic, group }), findings: findingsOf(severity) } as unknown as QueueSummary
  }
  const overview = {
    queues: [
      queue('q10'),
      queue('news/app'),
      queue('q9'),
      queue('news/mail', 'note'),
      queue('slow', 'warning'),
      queue('news/sms', 'alarm'),
      { name: 'broken', error: 'it has another format' },
    ],
    workflows: [
      { name: 'order', findings: findingsOf('note') },
      { name: 'refund', findings: [] },
      { name: 'onboarding', findings: [{ code: 'waiting', severity: 'note' }] },
    ],
  }
  const namesOf = (filter?: string) => entriesOf(overview, filter).map(({ name }) => name)

  it('puts the gravest first, and keeps the troubled groups of a topic together', () => {
    expect(namesOf()).toEqual(['broken', 'news/sms', 'news/mail', 'slow', 'order', 'q9', 'q10', 'news/app'])
  })

  it('filters by a part of a name or of a topic, in any case', () => {
    expect(namesOf(' NEW')).toEqual(['news/sms', 'news/mail', 'news/app'])
  })
})

describe('the sentence of the overview', () => {
  const healthy = { name: 'a', findings: [], isDiagnosed: true }
  const waiting = { name: 'b', findings: [{ code: 'waiting', severity: 'note' }] }
  const busy = { name: 'b', findings: [{ code: 'unchecked', severity: 'note' }] }
  const failing = { name: 'c', findings: [{ code: 'failing', severity: 'warning' }] }

  it.each([
    ['The store is reachable, and empty.', [], [], { all: 0, troubled: 0 }],
    ['1 workflow, and nothing is wrong.', [], [waiting], { all: 0, troubled: 0 }],
    [
      '1 queue, 2 workflows and 3 schedules, and nothing is wrong.',
      [healthy],
      [healthy, waiting],
      { all: 3, troubled: 0 },
    ],
    ['1 workflow, and nothing is wrong in the part that was read.', [], [busy], { all: 0, troubled: 0 }],
    ['1 queue, and nothing is wrong in the part that was read.', [healthy], [], { all: 0, troubled: 0, isCut: true }],
    ['Checking 1 queue…', [healthy], [], undefined],
    ['1 of 3 schedules needs attention.', [healthy], [], { all: 3, troubled: 1 }],
    ['1 of 2 queues and 1 workflow need attention.', [healthy, failing], [failing], undefined],
  ])('says: %s', (sentence, queues, workflows, schedules) => {
    expect(summaryOf({ findings: [], queues, workflows }, schedules)).toBe(sentence)
  })

  it('calls no store full that only may lose data', () => {
    const findings = [{ code: 'not-durable', severity: 'note' }]
    expect(summaryOf({ findings, queues: [healthy], workflows: [] }, undefined)).toBe('The store needs attention.')
  })
})

describe('the stages of a run', () => {
  /** A step whose name has a capital letter is open. */
  const stages = (names: string, alongside = '') =>
    stagesOf(
      [...names].map((name) => ({ name, isOver: name === name.toLowerCase() })),
      [...alongside],
    ).map((stage) => stage.map(({ name }) => name).join(''))

  it('hold the steps that began together', () => {
    expect(stages('abcdeF', 'cdF')).toEqual(['a', 'bcd', 'eF'])
  })

  it('hold steps that are all open, although the record does not say how they began', () => {
    expect(stages('aBC')).toEqual(['a', 'BC'])
  })

  it('never put a step beside one that may have ended before it began', () => {
    expect(stages('aBC', 'B')).toEqual(['aB', 'C'])
  })
})

describe('the latest rate', () => {
  it('is not zero for a slow queue whose last sample had no message', () => {
    expect(latestRate([9, 0.5, 0.5, 0, 1, 0])).toBe(0.4)
  })

  it('counts no sample from before a gap', () => {
    expect([[9, null, 1, 2], [9, null], []].map(latestRate)).toEqual([1.5, undefined, undefined])
  })
})

it.each([
  [true, 'at send (file:///srv/millrace/dist/mails.js:3:9)'],
  [true, 'at <anonymous> (/srv/shop/src/node.ts:3:9)'],
  [true, 'at Client.query (/srv/shop/node_modules/pg/lib/client.js:5:1)'],
  [
    false,
    'at Work.run (file:///srv/node_modules/.pnpm/millrace@0.7.0/node_modules/millrace/dist/joined/engine.js:1:1)',
  ],
  [false, 'at Work.run (C:\\shop\\node_modules\\millrace\\dist\\commonjs\\joined\\engine.js:1:1)'],
  [false, 'at file:///home/ada/checkout/dist/joined/engine.js:1:1'],
  [false, 'at Subscriber.next (/srv/node_modules/rxjs/dist/cjs/internal/Subscriber.js:51:18)'],
  [false, 'at process.processTicksAndRejections (node:internal/process/task_queues:95:5)'],
  [false, 'at node:internal/deps/undici/undici:14976:13'],
  [false, 'at async Promise.all (index 0)'],
  [false, 'at JSON.parse (<anonymous>)'],
])('it is %s that a stack shows this frame unfolded: %s', (isShown, frame) => {
  expect(ownFramesOf(frame)).toEqual(isShown ? [frame] : [])
})

it('a routed letter shows the failure in its first queue, until a worker has failed on the letter itself', () => {
  const origin = { queue: 'orders', id: 'a', reason: 'no funds', attempts: 3 }
  const letter = { id: 'x', state: 'ready', attempt: 1, errors: [], origin }
  expect(asShown(letter)).toMatchObject({ state: 'dead', attempt: 3, errors: ['no funds'] })
  const retried = { state: 'ready', attempt: 2, errors: ['no mail server'] }
  expect(asShown({ ...letter, ...retried })).toMatchObject(retried)
})

describe('the bar of a progress', () => {
  it.each([
    ['{"percent":40}', 0.4],
    ['{"percent":0}', 0],
    ['{"percent":104}', 1],
    ['{"step":"render","done":3,"total":12}', 0.25],
    ['{"percent":null,"done":1,"total":2}', 0.5],
  ])('shows %s as %d', (json, share) => {
    expect(shareOf(json)).toBe(share)
  })

  it.each(['1', '0.5', 'null', '{"page":3,"of":4}', '{"percent":"40"}', '{"done":0,"total":0}', '{"percent":4'])(
    'is absent for %s',
    (json) => expect(shareOf(json)).toBeUndefined(),
  )
})

it.each(['maxBodyBytes', 'maxPayloadBytes'] as const)('the page words the limit %s without that option', (limit) => {
  expect(inPlainWords('any', { kind: 'limit', limit, maximum: 100, value: 202 })).toBe(
    'this has 202 bytes, but the limit is 100 bytes',
  )
})
