/** A release that knows no failing keys shares a queue with a process that records them. */
import { describe, expect, it } from 'vitest'
import { HOUR_MS, outage } from '../../../../src/testing/conformance/driver/outage-marks.js'
import { startStores } from '../../../support/releases/stores/stores.js'
import { TODAY } from '../../../support/releases/versions.js'
import { Process } from './process.js'

const { empty } = await startStores({ withPostgres: true })
const KEY_FAILS = outage(HOUR_MS, 1, 1, { error: 'refused', isNew: true, probeMs: HOUR_MS })

function enqueue(by: Process, ...ids: string[]) {
  return by.ask(
    'call',
    'q',
    'enqueueAll',
    ids.map((id) => ({ id, payload: id, key: 'a' })),
  )
}

async function claim(by: Process, max: number) {
  return (await by.ask('drive', 'q', 'claim', { max, leaseMs: HOUR_MS, take: false, consumer: 'c' })).claims
}

async function endNext(by: Process, end: object): Promise<void> {
  const [next] = await claim(by, 1)
  await by.ask('drive', 'q', 'settle', [{ ...end, id: next.id, token: next.token }])
}

describe.each(['sqlite', 'redis', 'postgres'] as const)('0.9.0 on %s', (kind) => {
  it('works off a failing key, and leaves no record, mark or count that still holds', async () => {
    const store = empty(kind)
    const [old, today] = [new Process('d6b27d38', store), new Process(TODAY, store)]
    await old.ask('call', 'q', 'configure', { perKey: { concurrency: 2, whenFailed: 'wait' } })
    await enqueue(today, 'a1', 'a2')
    await endNext(today, KEY_FAILS)
    expect(await claim(old, 9)).toEqual([])

    await old.ask('call', 'q', 'retry', 'a1')
    await endNext(old, { kind: 'ack' })
    await endNext(old, { kind: 'dead-letter', reason: 'bad' })
    expect(await today.ask('drive', 'q', 'failingKeys', 9)).toMatchObject({ keys: 0 })

    await old.ask('call', 'q', 'retry', 'a1')
    expect(await today.ask('drive', 'q', 'inspect', 'a1')).not.toHaveProperty('outageSince')
    await enqueue(today, 'a3', 'a4')
    await endNext(today, { kind: 'requeue', delayMs: HOUR_MS, countAttempt: true })
    expect(await claim(today, 9)).toMatchObject([{ id: 'a3' }])
  })

  async function withStalledMessages(...ids: string[]) {
    const store = empty(kind)
    const [old, today] = [new Process('d6b27d38', store), new Process(TODAY, store)]
    await old.ask('call', 'q', 'configure', { perKey: { concurrency: 2, whenFailed: 'wait' } })
    await enqueue(today, ...ids)
    for (const _ of ids) await endNext(today, outage(HOUR_MS))
    return { old, today }
  }

  it('ends the delay of a stalled message, and the key keeps its concurrency', async () => {
    const { old, today } = await withStalledMessages('a1')
    await enqueue(today, 'a2', 'a3')
    await old.ask('call', 'q', 'retry', 'a1')
    expect(await claim(old, 9)).toHaveLength(2)
  })

  it('closes a key whose messages are stalled, and no message stays held back when the key opens', async () => {
    const { old, today } = await withStalledMessages('a1', 'a2')
    await enqueue(today, 'a3')
    await old.ask('drive', 'q', 'resume', 'a')
    const entries = ['a', 'b'].map((key) => ({ payload: 1, key }))
    await today.ask('call', 'q', 'enqueueAll', entries)
    expect(await claim(today, 9)).toHaveLength(3)
  })
})
