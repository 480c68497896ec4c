/** The finding `failing` on queues that real consumers work on, in virtual time. */
import { describe, expect, it } from 'vitest'
import { failKeys } from '../support/diagnosis/failing-keys.ts'
import { frames } from '../support/marbles/handlers.ts'
import { MINUTE, SECOND, scene } from './scene.ts'

describe('failing', () => {
  const fail = ({ id }) => Promise.reject(new Error(id === 'job-4' ? 'out of paper' : `no address for ${id}`))

  it('names the most frequent error of the dead letters, for an hour', () =>
    scene({ maxDeliveries: 1 }, async ({ queue, send, work, codes }) => {
      await send(4)
      work(1, fail)
      await frames(3 * MINUTE)
      const sentence = '4 messages died in the last hour, the latest 3 min ago. Most often: Error: no address for job-#'
      const [finding] = await queue.diagnose()
      expect(finding).toMatchObject({ code: 'failing', severity: 'warning', sentence })
      // The group of that error has only three of the four.
      expect(finding.remedy.action).toEqual({ verb: 'dead', queue: 'jobs' })
      await frames(60 * MINUTE)
      expect(await codes()).toEqual([])
      await send(1).then(() => frames(MINUTE))
      const action = { verb: 'dead', error: 'Error: no address for job-#' }
      const text = expect.stringContaining(
        'The queue also keeps 4 older dead letters, which the lists of dead letters include too.',
      )
      expect(await queue.diagnose()).toMatchObject([{ remedy: { action, text } }])
    }))

  it('says that it has read only the latest dead letters, and leads to all of them', () =>
    scene({ maxDeliveries: 1 }, async ({ queue, send, work }) => {
      await send(40)
      work(1, fail)
      await frames(3 * MINUTE)
      const [{ sentence, remedy }] = await queue.diagnose()
      expect(sentence).toMatch(/^40 messages are dead.* Most often among the latest 25: /)
      expect(remedy.action).toEqual({ verb: 'dead', queue: 'jobs' })
    }))

  it('is an alarm while most messages die', () =>
    scene({ maxDeliveries: 1 }, async ({ queue, work, sendEvery }) => {
      work(1, fail)
      void sendEvery(100)
      await frames(10 * SECOND)
      const sentence = expect.stringMatching(/^Nearly all calls fail.* 1\d\d messages are dead/)
      const remedy = { text: expect.stringContaining('requeue the dead letters') }
      expect(await queue.diagnose()).toMatchObject([{ code: 'failing', severity: 'alarm', sentence, remedy }])
    }))

  it('gives the cause of the key with the most messages, and names that key', () =>
    scene({ perKey: {} }, async ({ queue, send }) => {
      await failKeys(queue, ['aspen'], 'ECONNREFUSED')
      await frames(MINUTE)
      await failKeys(queue, ['maple'], 'HTTP 503')
      await send(5, { key: 'maple' })
      const [{ sentence }] = await queue.diagnose()
      expect(sentence).toMatch(/^2 keys fail: "aspen", "maple"\..* Key "maple" has failed for [^.]*\. Cause: HTTP 503$/)
    }))

  it('gives the total of the retries, and says that a pause protects them', () =>
    scene({}, async ({ queue, send, work }) => {
      await send(1, { delayMs: MINUTE / 2 })
      await send(40)
      work(1, fail, { retry: { baseMs: MINUTE, jitter: 0 } })
      await frames(SECOND)
      await queue.pause()
      const { sentence, remedy } = (await queue.diagnose()).find(({ code }) => code === 'failing')
      expect(sentence).toMatch(/^40 messages failed/)
      expect(remedy.text).toMatch(/^The messages use no attempts while the queue is paused/)
    }))

  it('names the error of a poison message behind many reminders, and offers to run its group', () =>
    scene({}, async ({ queue, send, work }) => {
      for (let minute = 1; minute <= 30; minute += 1) await send(30, { delayMs: minute * MINUTE })
      await send(1, { id: 'poison-7' })
      work(1, (job) => job.id === 'poison-7' && fail(job))
      await frames(5.5 * MINUTE)
      const action = { verb: 'run-retries', queue: 'jobs', error: 'Error: no address for poison-#' }
      const sentence = '1 message failed, and will be tried again. Cause: Error: no address for poison-7'
      expect(await queue.diagnose()).toMatchObject([{ severity: 'note', sentence, remedy: { action } }])
    }))

  it('names the retries also beside a dead letter with another error', () =>
    scene({}, async ({ queue, send, work }) => {
      await send(4)
      await (await queue.receive()).deadLetter('declined')
      work(1, fail, { retry: { baseMs: MINUTE } })
      await frames(SECOND)
      expect((await queue.diagnose()).map(({ remedy }) => remedy.action.verb)).toEqual(['dead', 'run-retries'])
    }))

  it('is an alarm in a bad deploy, before any message dies, and needs no pause', () =>
    scene({}, async ({ queue, work, sendEvery }) => {
      work(1, fail)
      void sendEvery(100)
      await frames(10 * SECOND)
      const [{ severity, sentence, remedy }] = await queue.diagnose()
      expect([severity, sentence]).toEqual(['alarm', expect.stringMatching(/^Nearly all calls fail.*no address/)])
      expect([remedy.action.verb, remedy.pauseFirst]).toEqual(['run-retries', undefined])
    }))

  it.each([
    ['note', 9, 0],
    ['warning', 10, 0],
    ['warning', 96, 1],
  ])('is a %s for %i old retries beside %i successes a second', (severity, poison, perSecond) =>
    scene({}, async ({ queue, send, work, sendEvery }) => {
      await send(poison, { headers: { poison: 'yes' } })
      work(1, (job) => job.headers.poison && fail(job), { retry: { baseMs: 60 * MINUTE } })
      await frames(MINUTE)
      if (perSecond) void sendEvery(SECOND / perSecond)
      await frames(MINUTE + 1)
      const sentence = expect.stringMatching(`^${poison} messages failed`)
      expect(await queue.diagnose()).toMatchObject([{ severity, sentence }])
    }),
  )

  it('is none for retries after a first failure, beside more successes', () =>
    scene({}, async ({ send, work, sendEvery, codes }) => {
      await send(50, { headers: { poison: 'yes' } })
      work(1, (job) => job.headers.poison && fail(job), { retry: { baseMs: 60 * MINUTE } })
      void sendEvery(SECOND)
      await frames(MINUTE + 1)
      expect(await codes()).toEqual([])
    }))

  it('offers a pause only while messages wait or arrive', () =>
    scene({ maxDeliveries: 1 }, async ({ queue, send, sendEvery }) => {
      const stop = new AbortController()
      void queue.runWorker(fail, { handleSignals: false, onFailure() {}, signal: stop.signal })
      await send(40)
      await frames(10 * SECOND)
      const [{ severity, remedy }] = await queue.diagnose()
      expect([severity, remedy.pauseFirst]).toEqual(['alarm', undefined])
      void sendEvery(100)
      await frames(SECOND)
      expect(await queue.diagnose()).toMatchObject([{ severity: 'alarm', remedy: { pauseFirst: true } }])
      stop.abort()
    }))

  it.each([
    ['of an ordered queue', 1],
    ['with a limit of its own', 4],
  ])('names a blocked key %s beside a healthy backlog', (_, concurrency) =>
    scene({ perKey: { concurrency } }, async ({ queue, send, work }) => {
      await queue.setKeyLimits('stuck', { concurrency: 1 })
      await send(1, { id: 'poison', key: 'stuck' })
      work(1, (job) => (job.id === 'poison' ? fail(job) : frames(SECOND)))
      await frames(MINUTE)
      for (let key = 0; key < 40; key += 1) await send(5, { key: `healthy-${key}` })
      await send(1, { key: 'stuck' })
      const sentence = expect.stringMatching(/^Key "stuck" is processed in order.*"poison".* It has \d+ attempts left/)
      expect(await queue.diagnose()).toContainEqual(expect.objectContaining({ code: 'limited', sentence }))
    }),
  )

  it('says how many of the retries its action runs', () =>
    scene({}, async ({ queue, send, work }) => {
      await send(5)
      work(1, fail, { retry: { baseMs: MINUTE } })
      await frames(SECOND)
      const [{ remedy }] = await queue.diagnose()
      expect(remedy.text).toBe('Fix the cause, and then run the retries with this error (4 of 5).')
    }))

  it('is found before the first message dies', () =>
    scene({}, async ({ queue, send, work }) => {
      await send(3)
      work(1, fail, { retry: { baseMs: MINUTE, jitter: 0 } })
      await frames(SECOND)
      const sentence = '3 messages failed, and will be tried again. Most often: Error: no address for job-#'
      expect(await queue.diagnose()).toMatchObject([{ code: 'failing', sentence }])
    }))
})
