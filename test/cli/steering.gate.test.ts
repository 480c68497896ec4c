/** The verbs that find a trouble of a queue and mend it. */
import { describe, expect, it } from 'vitest'
import { outageLine } from '../../src/engine/store/stored-wait.ts'
import { messagesOf, millrace, openStore, paste } from '../support/cli/in-process.ts'

describe('retry', () => {
  it('is the line that why offers for a hung, a delayed and a dead message', async () => {
    const { url, queue } = await openStore()
    await queue.enqueueAll(
      [{ id: 'dead' }, { id: 'hung' }, { id: 'late', delayMs: 1e7 }].map((each) => ({ ...each, payload: 1 })),
    )
    await (await queue.tryReceive())?.deadLetter('no paper')
    await queue.tryReceive()
    const states: string[] = []
    for (const id of ['dead', 'hung', 'late'])
      states.push(JSON.parse((await paste((await millrace('why', url, 'q', id)).out, '--json', '--yes')).out).state)
    expect(states).toEqual(['requeued', 'reclaimed', 'promoted'])
    expect(await queue.size()).toBe(3)
  })

  it('asks before it takes a message from its handler, so a repeated command starts no second call', async () => {
    const { url, queue } = await openStore()
    await queue.enqueue(1, { id: 'a', delayMs: 1e7 })
    expect(await millrace('retry', url, 'q', 'a')).toMatchObject({ code: 0 })
    const delivery = await queue.receive()
    expect(await millrace('retry', url, 'q', 'a')).toMatchObject({
      code: 1,
      err: expect.stringContaining('Add --yes to take a from'),
    })
    expect(await delivery.ack()).toBe('settled')
  })

  it('fails for a message that has ended or is unknown, and for a step of a queue', async () => {
    const { url, queue } = await openStore()
    await queue.enqueue(1, { id: 'a' })
    expect(await millrace('retry', url, 'q', 'a', '--step', 's')).toMatchObject({ code: 1, out: '' })
    await millrace('cancel', url, 'q', 'a')
    expect(await millrace('retry', url, 'q', 'a')).toMatchObject({
      code: 1,
      out: 'a has ended, and cannot run again.\n',
    })
    expect(await millrace('retry', url, 'q', 'b')).toMatchObject({ code: 1, out: 'b is unknown.\n' })
  })
})

describe('keys', () => {
  it('why names the message that holds a key, and offers to resume a paused one', async () => {
    const { url, queue } = await openStore({ perKey: { concurrency: 1 } })
    await queue.enqueueAll(['a1', 'a2', 'b1'].map((id) => ({ id, payload: 1, key: id[0] })))
    await millrace('pause', url, 'q', '--key', 'b')
    await queue.tryReceive()
    const { out } = await millrace('why', url, 'q', 'a2')
    expect(out).toContain('Its key is a. The message a1 holds that key.')
    expect((await paste(out)).out).toMatch(/^a1 has been held by/)
    expect((await paste((await millrace('why', url, 'q', 'b1')).out)).out).toBe('key b of q is resumed.\n')
  })

  it('peek finds a key behind many others, and says how many it has read', async () => {
    const { url, queue } = await openStore()
    await queue.enqueueAll(Array.from({ length: 250 }, (_, at) => ({ payload: at, key: `k${at % 120}` })))
    const { out, err } = await millrace('peek', url, 'q', '--key', 'k110', '--json')
    expect(JSON.parse(out)).toMatchObject([{ payload: 110 }, { payload: 230 }])
    expect(err).toContain('Read 250 messages')
    expect((await millrace('peek', url, 'q', '--key', 'k110', '--limit', '1')).err).toContain('Read 111 messages')
  })
})

describe('purge', () => {
  it('needs --yes in a script, and leaves claimed and dead messages unless they are named', async () => {
    const { url, queue } = await openStore()
    await queue.enqueueAll([0, 0, 0, 1e7].map((delayMs) => ({ payload: 1, delayMs })))
    await (await queue.tryReceive())?.deadLetter('no paper')
    await queue.tryReceive()
    const refused = await millrace('purge', url, 'q')
    expect(refused).toMatchObject({ code: 1, err: expect.stringContaining('--yes to purge 1 ready and 1 delayed') })
    expect((await millrace('purge', url, 'q', '--state', 'redy', '-y')).code).toBe(1)
    expect((await millrace('purge', url, 'q', '-y')).out).toMatch(/^2 purged/)
    expect(await queue.stats()).toMatchObject({ ready: 0, delayed: 0, claimed: 1, dead: 1 })
    expect(await millrace('purge', url, 'q')).toMatchObject({ code: 0, out: expect.stringContaining('Nothing') })
    const { out } = await millrace('purge', url, 'q', '--state', 'dead,claimed', '--state', 'dead', '-y', '--json')
    expect(JSON.parse(out)).toEqual({ queue: 'q', states: ['claimed', 'dead'], count: 2, purged: 2 })
  })
})

describe('configure', () => {
  it('shows the settings, changes them by flags and JSON, and lifts limits', async () => {
    const { url } = await openStore({ maxDeliveries: 7 })
    const configure = async (...words: string[]) => (await millrace('configure', url, 'q', ...words)).out
    expect(await configure()).toMatch(/\nmaxDeliveries +7\n.*\nlimits\.maxLength +none\n/s)
    const json = '{"limits":{"maxLength":1,"maxBytes":99},"retention":{"maxOutcomes":3}}'
    const { settings } = JSON.parse(
      await configure(
        json,
        '--max-length',
        '5',
        '--per-key',
        '2',
        '--max-key-length',
        '4',
        '--rate',
        '9/min',
        '--json',
      ),
    )
    expect(settings).toMatchObject({
      maxDeliveries: 7,
      limits: { maxLength: 5, maxBytes: 99 },
      retention: { maxOutcomes: 3 },
      perKey: { concurrency: 2, maxLength: 4 },
      rate: { limit: 9, perMs: 60_000 },
    })
    const lifted = await configure('--max-length', 'none', '--rate', 'none')
    expect(lifted).toMatch(/\nlimits\.maxLength +none +was 5\nlimits\.maxBytes +99\n.*\nrate +none +was set\n/s)
  })

  it.each([
    [['--per-key', 'none', '--max-key-length', '1'], /needs keys/],
    [['--max-length', '0'], /from 1, or none/],
    [['--rate', '100'], /100\/s/],
    [['[]'], /JSON object/],
    [['{"codec":"json"}'], /cannot change the codec.*in a program/],
    [['{"maxDelivries":3}'], /maxDelivries/],
  ])('refuses %j', async (words, error) => {
    const { url } = await openStore()
    expect(await millrace('configure', url, 'q', ...words)).toMatchObject({
      code: 1,
      err: expect.stringMatching(error),
    })
  })
})

describe('dead', () => {
  const ERRORS = [
    'timeout',
    'timeout of order 17',
    'timeout of order 2049\nat all',
    'timeout of order 5 again',
    '\x1b[31m ada:s3cr3t@host:6379 refused 1 ',
    '\x1b[31m ada:s3cr3t@host:6379 refused 2 ',
  ]

  async function withDead() {
    const store = await openStore()
    for (const [at, reason] of ERRORS.entries()) {
      await store.queue.enqueue(at)
      await (await store.queue.tryReceive())?.deadLetter(reason)
    }
    return store
  }

  it('groups errors that differ in numbers, and selects exactly a group by its text', async () => {
    const { url } = await withDead()
    const { out } = await millrace('dead', url, 'q')
    expect(out).not.toMatch(/s[3#]cr[3#]t/)
    const rows = (out.split('\n\n')[1] ?? '')
      .split('\n')
      .slice(1)
      .map((row) => row.trim().split(/ {2,}/))
    expect(rows.map(([count]) => count)).toEqual(['2', '2', '1', '1'])
    expect(rows.slice(0, 2).map((row) => row[3])).toContain('timeout of order #')
    for (const [count, , id, text] of rows) {
      const found = JSON.parse((await millrace('dead', url, 'q', '--error', text, '--json')).out)
      expect(found).toMatchObject({ count: Number(count), groups: [{ id }] })
    }
  })

  it('requeues only that group, and says that other errors contain its text', async () => {
    const { url, queue } = await withDead()
    expect((await millrace('dead', url, 'q', '--contains', 'TIMEOUT')).out).toMatch(/^Dead letters: 4\n/)
    expect((await millrace('dead', url, 'q', '--error', 'ink')).out).toBe('No dead letters with this error.\n')
    const { out } = await millrace('dead', url, 'q', '--error', 'timeout')
    expect(out).toContain('Not selected: 3 more whose errors')
    await paste(out, '--yes')
    expect(await messagesOf(queue)).toMatchObject([{ payload: 0 }])
    expect((await millrace('dead', url, 'q', '--contains', 'of order', '--purge', '--yes')).out).toContain('3 purged')
  })

  it('shows the key, the headers and the top of the stack of one letter', async () => {
    const { url, queue } = await openStore()
    await queue.enqueue(1, { id: 'a', key: 'blue', headers: { trace: 'x\x1b' } })
    await (await queue.tryReceive())?.deadLetter(new Error('no paper'))
    const { out } = await paste((await millrace('dead', url, 'q')).out.split('\nOr')[0])
    expect(out).toContain('\nKey: blue\nHeaders:\n  trace: x\\u001b\nPayload: 1\n')
    expect(out).toMatch(/\nStack of the last error:\n +at .*steering\.gate\.test/)
  })
})

it('status and why name an outage as text, and offer the line that makes a probe', async () => {
  const { url, queue } = await openStore()
  await queue.enqueue(1, { id: 'a' })
  const delivery = await queue.receive()
  delivery.log(outageLine({ step: 'charge', ms: 600_000, error: 'Error: \x1b[2Jdown' }))
  await delivery.requeue({ delayMs: 1e7, countAttempt: false })
  const [status, why] = [(await millrace('status', url)).out, (await millrace('why', url, 'q', 'a')).out]
  for (const out of [status, why]) {
    expect(out).toMatch(/Step "charge" has waited out an outage for 10 min.*Cause: Error: \\u001b\[2Jdown/s)
    expect(out).not.toContain('\x1b')
  }
  expect((await paste(status)).out).toBe('a is ready now, without its delay.\n')
})
