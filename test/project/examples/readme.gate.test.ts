/** The promises for production. `readme.long.test.ts` has those that take minutes or days of virtual time. */
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../../support/pipelines.ts'
import { ended, IMPORT, PROGRAMS, play, SENDER } from './production.ts'

const never = () => new Promise<number>(() => {})

describe.each(PROGRAMS)('the %s', (_, program) => {
  it.each([
    ['hangs', never],
    ['floods the queue', () => wait(2_000).then(() => 200)],
  ])('serves other tenants while one %s', (_, answer) =>
    play(program, async (scene) => {
      scene.answer = (text) => (text === 'loud' ? answer() : 200)
      await scene.send('loud', 500)
      for (const _ of upTo(5)) {
        await wait(3_000)
        expect(await scene.finish('anna')).toEqual(ended('done', 0, 2_000))
      }
    }),
  )

  it('returns its messages seven seconds after SIGTERM, and the next worker finishes them', () =>
    play(program, async (scene) => {
      scene.answer = never
      await scene.send('anna', 3)
      await wait(500)
      expect(await scene.terminate()).toBe(7_000)
      expect(await scene.queue.stats()).toMatchObject({ ready: 3, claimed: 0 })
      scene.answer = () => 200
      await scene.start()
      expect(await scene.queue.stats()).toMatchObject({ ready: 0, claimed: 0, delayed: 0, dead: 0 })
    }))

  it('ends after 13 s if the store is silent, and the leases return its messages', () =>
    play(program, async (scene) => {
      scene.answer = never
      await scene.send('anna', 3)
      await wait(500)
      const silence = scene.backend.inject({ verb: '*', kind: 'drop-request', times: Number.POSITIVE_INFINITY })
      expect(await scene.terminate()).toBe(13_000)
      silence.remove()
      await wait(17_000)
      expect(await scene.queue.stats()).toMatchObject({ ready: 3, claimed: 0 })
    }))
})

it('a 429 pauses only its key in the webhook sender', () =>
  play(SENDER, async (scene) => {
    scene.answerFor(100, 429)
    await scene.send('anna')
    await wait(1_000)
    const ends = await Promise.all([scene.finish('anna'), scene.finish('ben')])
    expect(ends).toEqual([ended('done', 59_000, 70_000), ended('done', 0, 100)])
  }))

it('the tenants of the import share the delay of a batch', () =>
  play(IMPORT, async (scene) => {
    scene.save = (rows) => wait(rows.includes('slow') ? 8_000 : 10)
    await scene.send('slow')
    expect(await scene.finish('anna')).toEqual(ended('done', 8_000, 9_000))
  }))

it('the import saves 50 rows a second, and after a deploy skips the finished rows', () =>
  play(IMPORT, async (scene) => {
    const [rows, saved] = [upTo(1_000).map(String), []]
    scene.save = async (batch) => saved.push(...batch.filter((row) => rows.includes(row)))
    const { id } = await scene.queue.enqueue(rows.join('\n'), { key: 'anna' })
    await wait(4_900)
    expect(saved.length).toSatisfy((count) => count >= 200 && count <= 250)
    await scene.terminate()
    expect(saved.length).toBeLessThan(rows.length)
    await scene.start()
    await scene.queue.outcome(id)
    expect(saved.toSorted()).toEqual(rows.toSorted())
  }))
