/** `queue.diagnose()` on queues that real consumers work on, in virtual time. */
import { consume, Queue, RetryAfter } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { openQueueOf } from '../../src/engine/store/open-queue.ts'
import { frames } from '../support/marbles/handlers.ts'
import { MINUTE, SECOND, scene } from './scene.ts'
import { watch } from './watch.ts'

const never = () => new Promise(() => {})

describe('a healthy queue has no finding', () => {
  it('when it is empty', () => scene({}, async ({ codes }) => expect(await codes()).toEqual([])))

  it('when it holds only delayed messages', () =>
    scene({}, async ({ send, codes }) => {
      await send(50, { delayMs: 60 * MINUTE })
      await frames(10 * MINUTE)
      expect(await codes()).toEqual([])
    }))

  it('when its workers keep up', () =>
    scene({}, async ({ work, sendEvery, codes }) => {
      work(4, () => frames(300))
      void sendEvery(100)
      await frames(20 * SECOND)
      expect(await codes()).toEqual([])
    }))

  it.each([
    { limit: 5, perMs: SECOND },
    { limit: 1, perMs: MINUTE },
  ])('when a rate of %j paces it', (rate) =>
    scene({ rate }, async ({ send, work, codes }) => {
      await send(1_000)
      work(4, () => {})
      await frames(70 * SECOND)
      expect(await codes()).toEqual([])
    }),
  )

  it('when all its jobs are long', () =>
    scene({}, async ({ work, sendEvery, codes }) => {
      work(10, () => frames(2 * MINUTE))
      void sendEvery(15 * SECOND)
      await frames(5 * MINUTE)
      expect(await codes()).toEqual([])
    }))

  it('when one message waits for its first retry', () =>
    scene({}, async ({ send, work, codes }) => {
      await send(1)
      work(1, () => Promise.reject(new Error('once')), { retry: { baseMs: MINUTE } })
      await frames(SECOND)
      expect(await codes()).toEqual([])
    }))
})

describe('no-consumer', () => {
  it('says since when messages wait, and becomes an alarm', () =>
    scene({}, async ({ queue, send }) => {
      await send(12)
      expect(await queue.diagnose()).toMatchObject([{ code: 'no-consumer', severity: 'warning' }])
      await frames(4 * MINUTE)
      const sentence = 'No worker takes messages from this queue. 12 messages wait, the oldest for 4 min.'
      expect(await queue.diagnose()).toMatchObject([{ code: 'no-consumer', severity: 'alarm', sentence }])
    }))

  it('is not found if a failed message is ready again at the last sample', () =>
    scene({}, async ({ queue, send, codes }) => {
      await send(5)
      const found = codes()
      await frames(200)
      await (await queue.receive()).requeue({ delayMs: SECOND })
      expect(await found).toEqual([])
    }))

  it('is found in a queue with a rate too', () =>
    scene({ rate: { limit: 1, perMs: SECOND } }, async ({ send, codes }) => {
      await send(5)
      expect(await codes()).toEqual(['no-consumer'])
    }))

  it('is found ten seconds after the last worker has left', () =>
    scene({}, async ({ queue, send, work }) => {
      await send(1_000)
      work(1, () => frames(100), { signal: stopAfter(5 * SECOND) })
      expect(await watch(queue, 16)).toMatchObject([{ code: 'no-consumer' }])
    }))
})

function stopAfter(ms) {
  const stop = new AbortController()
  void frames(ms).then(() => stop.abort())
  return stop.signal
}

it('gives both rates of a queue that falls behind, and the lanes that would keep up', () =>
  scene({}, async ({ queue, work, sendEvery, codes }) => {
    work(2, () => frames(500))
    void sendEvery(100)
    await frames(30_050)
    const sentence =
      'The queue falls behind: each second 10 messages arrive, and 4 finish. 2 lanes are at work, and 5 would keep up.'
    expect(await queue.diagnose()).toMatchObject([{ code: 'falling-behind', severity: 'warning', sentence }])
    work(3, () => frames(500))
    await frames(SECOND)
    expect(await codes()).toEqual([])
  }))

it.each([2, 6, 12, 18])('a queue catches up %i s after one burst, such as a map', (seconds) =>
  scene({}, async ({ queue, send, work }) => {
    work(2, () => frames(100))
    void frames(SECOND).then(() => send(1_000))
    expect(await watch(queue, 2 + seconds)).toMatchObject([{ code: 'catching-up' }])
  }),
)

it('a backlog without any arrivals is judged by all samples, so a lull in the last one does not make it healthy', () =>
  scene({}, async ({ queue, send, work }) => {
    await send(1_000)
    let calls = 0
    work(2, () => frames(++calls < 80 ? 100 : MINUTE))
    expect(await watch(queue, 8)).toMatchObject([{ code: 'catching-up' }])
  }))

it.each([3, 15])('a queue falls behind between bursts that come each %i s, and outpace its workers', (seconds) =>
  scene({}, async ({ queue, send, work }) => {
    work(2, () => frames(100))
    for (let at = 1; at < 60; at += seconds) void frames(at * SECOND).then(() => send(100 * seconds))
    expect(await watch(queue, 54)).toMatchObject([{ code: 'falling-behind' }])
  }),
)

it('says when a backlog will be gone', () =>
  scene({}, async ({ queue, send, work }) => {
    await send(3_020)
    work(1, () => frames(100))
    await frames(50)
    const sentence = 'The backlog of 2,999 messages shrinks, and will be gone in about 5 min.'
    expect(await queue.diagnose()).toMatchObject([{ code: 'catching-up', severity: 'note', sentence }])
  }))

describe('stuck', () => {
  it('names the message and its consumer, and offers a retry', () =>
    scene({}, async ({ queue, work, sendEvery }) => {
      work(4, ({ id }) => (id === 'job-1' ? never() : frames(200)))
      void sendEvery(200)
      await frames(38 * SECOND)
      const sentence = 'Message "job-1" has been held by "worker-1" for 40 s, without progress.'
      const remedy = { action: { verb: 'retry', queue: 'jobs', id: 'job-1' } }
      expect(await queue.diagnose()).toMatchObject([{ code: 'stuck', severity: 'warning', sentence, remedy }])
    }))

  it('is found when all lanes hang', () =>
    scene({}, async ({ queue, send, work }) => {
      await send(10)
      work(3, never)
      await frames(MINUTE)
      const sentence = expect.stringContaining('2 other messages are stuck too.')
      expect(await queue.diagnose()).toMatchObject([{ code: 'stuck', severity: 'warning', sentence }])
    }))

  it.each(['progress', 'advance'])('spares a long job until its last call of %s', (method) =>
    scene({}, async ({ queue, work, sendEvery, codes }) => {
      const report = async (delivery) => {
        for (let page = 0; page < 20; page += 1) await frames(5 * SECOND).then(() => delivery[method](page))
        await never()
      }
      work(4, (delivery) => (delivery.id === 'job-1' ? report(delivery) : frames(200)))
      void sendEvery(200)
      await frames(40 * SECOND)
      expect(await codes()).toEqual([])
      expect(await watch(queue, 40)).toEqual([])
      const sentence = expect.stringContaining('its progress has not changed for')
      expect(await watch(queue, 50)).toMatchObject([{ code: 'stuck', sentence }])
    }),
  )
})

describe('a queue that is held back', () => {
  it('is paused, and has no other finding', () =>
    scene({}, async ({ queue, send }) => {
      await queue.pause()
      expect(await queue.diagnose()).toMatchObject([{ code: 'paused', severity: 'note' }])
      await send(3)
      const remedy = { action: { verb: 'resume', queue: 'jobs' } }
      expect(await queue.diagnose()).toMatchObject([{ code: 'paused', severity: 'warning', remedy }])
    }))

  it('names its paused key', () =>
    scene({ perKey: { concurrency: 1 } }, async ({ queue, send, work }) => {
      await queue.pause({ key: 'ada' })
      await send(2, { key: 'ada' })
      work(1, () => {})
      const sentence = 'Key "ada" is paused until you resume it. 2 messages are held back.'
      expect(await queue.diagnose()).toMatchObject([{ code: 'paused', sentence, remedy: { action: { key: 'ada' } } }])
    }))

  it('names a paused key that has no ready message', () =>
    scene({ perKey: {} }, async ({ queue }) => {
      await queue.pause({ key: 'ada' })
      const [sentence, action] = ['Key "ada" is paused until you resume it.', { verb: 'resume', key: 'ada' }]
      expect(await queue.diagnose()).toMatchObject([{ code: 'paused', severity: 'note', sentence, remedy: { action } }])
    }))

  it('names all its paused keys, also behind a busy key', () =>
    scene({ perKey: { concurrency: 1 } }, async ({ queue, send, work }) => {
      await send(2, { key: 'busy' })
      for (const key of ['ada', 'ben', 'cy']) {
        await queue.pause({ key })
        await send(2, { key })
      }
      work(2, never)
      const [{ sentence }] = await queue.diagnose()
      expect(sentence).toMatch(/^Keys "ada", "ben", "cy" are paused until you resume them\. .* other keys\.$/)
    }))

  it.each([
    [30, 2, 'Keys "ada", "ben" are paused until you resume them.'],
    [3, 1, 'Keys "ada", "ben" are paused until you resume them.'],
    [1, 30, 'Keys "ada", "ben" are paused until you resume them.'],
  ])('names a paused key with %i messages, and another one with %i', (ofAda, ofBen, names) =>
    scene({ perKey: {} }, async ({ queue, send, work }) => {
      for (const key of ['ada', 'ben']) await queue.pause({ key })
      await send(ofAda, { key: 'ada' })
      await send(ofBen, { key: 'ben' })
      work(1, () => {})
      const sentence = `${names} ${ofAda + ofBen} messages are held back.`
      expect(await queue.diagnose()).toMatchObject([{ code: 'paused', sentence }])
      await queue.resume({ key: 'ada' })
      expect(await queue.diagnose()).toMatchObject([{ code: 'paused', remedy: { action: { key: 'ben' } } }])
    }),
  )

  it('quotes the own limit of a key', () =>
    scene({ perKey: { concurrency: 9 } }, async ({ queue, send, work }) => {
      await queue.setKeyLimits('ada', { concurrency: 1 })
      await send(3, { key: 'ada' })
      work(4, () => frames(10 * SECOND))
      const sentence = expect.stringContaining('because key "ada" is busy, and its own concurrency is 1.')
      expect(await queue.diagnose()).toContainEqual(expect.objectContaining({ code: 'limited', sentence }))
    }))

  it.each([
    [{ limits: { maxClaimed: 1 } }, 'limits.maxClaimed is 1'],
    [{ perKey: { concurrency: 1 } }, 'perKey.concurrency is 1, and key "ada" is busy'],
  ])('names the limit %j', (options, cause) =>
    scene(options, async ({ queue, send, work }) => {
      await send(3, { key: 'ada' })
      work(4, () => frames(10 * SECOND))
      const sentence = `2 messages are held back until a claimed message finishes, because ${cause}.`
      expect(await queue.diagnose()).toMatchObject([{ code: 'limited', severity: 'note', sentence }])
    }),
  )

  it('names the ordered key that waits for a failing message, behind a key that is only busy', () =>
    scene({ perKey: { concurrency: 1 } }, async ({ queue, send, work }) => {
      await send(9, { key: 'ben' })
      await queue.enqueue(0, { key: 'ada', id: 'bad' })
      await send(2, { key: 'ada' })
      work(2, ({ id }) => (id === 'bad' ? Promise.reject(new Error('no such account')) : frames(10 * SECOND)))
      await frames(20 * SECOND)
      expect((await queue.diagnose()).find(({ code }) => code === 'limited')).toMatchObject({
        severity: 'warning',
        sentence: expect.stringMatching(/^Key "ada" .* message "bad", .* 5 times.* two days.*no such account$/),
        remedy: { action: { verb: 'why', id: 'bad' } },
      })
    }))

  it('names the key that cools down, and does not count the backlog of a busy key with it', () =>
    scene({ perKey: { concurrency: 1 } }, async ({ queue, send, work }) => {
      await send(2, { key: 'ada' })
      await send(9, { key: 'ben' })
      work(2, ({ key }) => (key === 'ada' ? Promise.reject(new RetryAfter(5 * MINUTE)) : frames(10 * SECOND)))
      await frames(SECOND)
      const sentence = 'Key "ada" is held back for 5 min more, because a handler has thrown a RetryAfter.'
      const remedy = { text: 'Wait. A resume of that key ends the cooldown at once.' }
      expect(await queue.diagnose()).toMatchObject([{ code: 'limited', sentence, remedy }])
    }))

  it('says when a cooldown ends', () =>
    scene({}, async ({ queue, send, work }) => {
      await send(2)
      work(1, () => Promise.reject(new RetryAfter(5 * MINUTE)))
      await frames(SECOND)
      const sentence = '2 messages are held back for 5 min more, because a handler has thrown a RetryAfter.'
      expect(await queue.diagnose()).toMatchObject([{ code: 'limited', sentence }])
    }))
})

it.each(['maxLength', 'maxBytes'])('warns when %s is nearly used up, and raises an alarm at all of it', (limit) =>
  scene({ limits: { [limit]: 100 } }, async ({ queue, send, codes }) => {
    const later = { delayMs: MINUTE }
    await send(89, later)
    expect(await codes()).toEqual([])
    await send(1, later)
    const sentence = expect.stringContaining(`90 % of limits.${limit}`)
    expect(await queue.diagnose()).toMatchObject([{ code: 'nearly-full', severity: 'warning', sentence }])
    await send(10, later)
    expect(await queue.diagnose()).toMatchObject([{ code: 'nearly-full', severity: 'alarm' }])
  }),
)

it('rejects when the store is down, and never calls the queue healthy', () =>
  scene({}, async () => {
    const backend = faultyBackend(memoryBackend())
    const queue = new Queue('jobs', { backend, onWarning: () => {} })
    await queue.enqueue(0)
    const diagnosing = queue.diagnose()
    await frames(SECOND)
    backend.inject({ verb: 'stats', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    await expect(diagnosing).rejects.toMatchObject({ code: 'ERR_MILLRACE_BACKEND_UNAVAILABLE' })
  }))

it('rejects at once when its signal aborts, and after a close', () =>
  scene({}, async ({ queue, send }) => {
    await send(1)
    await expect(queue.diagnose({ signal: stopAfter(100) })).rejects.toMatchObject({ name: 'AbortError' })
    expect(openQueueOf(queue).clock.now()).toBe(100)
    await queue.close()
    await expect(queue.diagnose()).rejects.toMatchObject({ code: 'ERR_MILLRACE_CLOSED' })
  }))

it('sees no trouble in bursts that the workers clear in time', () =>
  scene({}, async ({ queue, send, work }) => {
    work(1, () => frames(160))
    for (let burst = 0; burst < 3; burst += 1) {
      const watching = watch(queue, 6)
      await frames(4_500)
      await send(30)
      expect(await watching).toEqual([])
      await frames(2 * SECOND)
    }
  }))

it('advises no more workers where they cannot help', () =>
  scene({ limits: { maxClaimed: 1, maxLength: 100 } }, async ({ queue, send, work }) => {
    await send(80, { delayMs: 60 * MINUTE })
    await send(20)
    work(4, () => frames(300))
    const findings = await queue.diagnose()
    expect(findings.map(({ code }) => code)).toEqual(['nearly-full', 'catching-up', 'limited'])
    for (const { remedy } of findings)
      expect(remedy).toEqual({ text: expect.stringMatching(/^(?!.*workers).*configure/) })
  }))

it('does not tell a worker that a retried message is lost', () =>
  scene({}, async () => {
    const warnings: string[] = []
    const queue = new Queue('jobs', { backend: memoryBackend(), onWarning: ({ message }) => warnings.push(message) })
    const hang = ({ signal, deliveryCount }) =>
      deliveryCount > 1 ||
      new Promise((_, reject) =>
        signal.addEventListener('abort', () => reject(new Error('aborted', { cause: signal.reason }))),
      )
    await queue.enqueue(0, { id: 'job-1' })
    const working = consume(queue.source({ until: 'idle' }), hang)
    await frames(SECOND)
    await queue.retry('job-1')
    expect(await working).toMatchObject({ acked: 1 })
    expect(warnings).toEqual([
      expect.stringContaining(
        'This worker had already lost its lease on the message when the call failed, so the failure costs no further attempt.',
      ),
    ])
  }))
