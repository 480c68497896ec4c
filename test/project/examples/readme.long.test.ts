import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../../support/pipelines.ts'
import { ended, HOUR_MS, MINUTE_MS, PROGRAMS, play } from './production.ts'

describe.each(PROGRAMS)('the %s', (_, program) => {
  it('outlasts an outage that is longer than its attempts', () =>
    play(program, async (scene) => {
      scene.answerFor(90 * MINUTE_MS, 503)
      for (const end of await Promise.all([scene.finish('anna'), scene.finish('ben')]))
        expect(end).toEqual(ended('done', 90 * MINUTE_MS, 97 * MINUTE_MS))
    }))

  it('makes a dead letter after more than two days of 400s, while a message that causes 500s waits on', () =>
    play(program, async (scene) => {
      scene.answer = Number
      await scene.send('500')
      await scene.send('400')
      await wait(50 * HOUR_MS)
      expect(await scene.queue.stats()).toMatchObject({ delayed: 2, dead: 0 })
      await wait(14 * HOUR_MS)
      expect(await scene.queue.stats()).toMatchObject({ delayed: 1, dead: 1 })
    }))

  it('loses no message to an expired key, if you pause the queue within ten minutes', () =>
    play(program, async (scene) => {
      scene.answerFor(20 * MINUTE_MS, 401)
      const ends = Promise.all(upTo(8).map((n) => scene.finish(`tenant ${n % 4}`)))
      await wait(10 * MINUTE_MS)
      await scene.queue.pause()
      await wait(10 * MINUTE_MS)
      await scene.queue.resume()
      expect((await ends).filter(({ state }) => state !== 'done')).toEqual([])
    }))
})
