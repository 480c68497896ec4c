/** The routed letters of releases that stored no name of the other queue, or no mark of the format. */
import { isDeepStrictEqual } from 'node:util'
import { expect } from 'vitest'
import { codecsOfFiles, codecsOfValues, FILES } from '../../../../support/queue/letters/codecs.ts'
import { KINDS } from '../../../../support/releases/stores/stores.ts'
import { CENTURY_MS } from '../../live/children/shop.js'
import type { Leftover, Side } from './leftover.ts'

const OWN = { id: 'a', key: 'acme', priority: 3, headers: { trace: 't' } }

function open({ library, backend }: Side, name: string, own = 'json', other = 'json') {
  const codecs = { ...codecsOfValues(library), ...codecsOfFiles(library) }
  const options = { backend, retention: { outcomesMs: CENTURY_MS }, onWarning() {} }
  const home = new library.Queue(name, { ...options, codec: codecs[own] })
  const from = new library.Queue(`${name}, refused`, { ...options, codec: codecs[other] })
  async function route(payload: unknown, all = false): Promise<void> {
    const { deadLetter, drain, mergeMap, pipe } = library
    await home.enqueue(payload, OWN)
    const fail = mergeMap(() => Promise.reject(new Error('no')), 1)
    await drain(pipe(home.source(), deadLetter({ to: from, when: () => true, all }), fail), { onFailure() {} })
  }
  async function returnsWhole(payload: unknown): Promise<boolean> {
    await home.deadLetters.requeueAll({ from })
    const [message] = (await home.peekPage({ state: 'ready' })).items
    const { id, key, priority, headers } = message ?? {}
    return isDeepStrictEqual([{ id, key, priority, headers: { ...headers } }, message?.payload], [OWN, payload])
  }
  return { home, from, route, returnsWhole }
}

const PAYLOADS = { ...FILES, plain: { amount: 25 }, dated: { amount: 25, at: new Date(0) } }
const PAYLOADS_OF = {
  json: ['plain'],
  gzip: ['plain'],
  ...Object.fromEntries(['v8', 'wrapped', 'revived', 'sealed'].map((codec) => [codec, ['plain', 'dated']])),
  ...Object.fromEntries(['bytes', 'zipped file', 'ciphered file'].map((codec) => [codec, Object.keys(FILES)])),
}
/** These stand for a codec that refuses a value, one that changes it, one that keeps it, and one that takes any bytes. */
const OTHERS = ['json', 'strict gzip', 'gzip', 'v8', 'bytes']
const TRIPS = Object.entries(PAYLOADS_OF)
  .flatMap(([own, payloads]) => payloads.flatMap((payload) => OTHERS.map((other) => ({ own, payload, other }))))
  .map((trip) => ({ ...trip, name: `${trip.payload} in ${trip.own}, to ${trip.other}` }))

export const OF_LETTERS: Leftover[] = [
  {
    name: 'a letter returns although its outcome names no queue',
    release: '9bc5c828',
    kinds: [...KINDS, 'postgres'],
    leave: (old) => open(old, old.name).route(1),
    async check(today) {
      const { home, returnsWhole } = open(today, today.name)
      expect(await home.get('a')).toMatchObject({ state: 'dead', reason: 'Error: no' })
      expect(await returnsWhole(1)).toBe(true)
    },
  },
  {
    name: 'each letter without a mark returns whole if it did in its release',
    release: 'bfeafa80',
    kinds: ['sqlite'],
    /** The queue of this leftover lists the trips that the release has ended whole. */
    async leave(old) {
      for (const { name, own, other, payload } of TRIPS) {
        const trial = open(old, `trial of ${name}`, own, other)
        await trial.route(PAYLOADS[payload], true)
        const isWhole = await trial.returnsWhole(PAYLOADS[payload])
        for (const queue of [trial.home, trial.from]) await queue.remove({ force: true })
        if (!isWhole) continue
        await open(old, name, own, other).route(PAYLOADS[payload], true)
        await old.queue.enqueue(name)
      }
    },
    async check(today) {
      const names = (await today.queue.peekPage({ state: 'ready', limit: 100 })).items.map(({ payload }) => payload)
      const trips = TRIPS.filter(({ name }) => names.includes(name))
      expect(trips.length).toBeGreaterThan(TRIPS.length / 2)
      for (const { name, own, other, payload } of trips)
        expect(await open(today, name, own, other).returnsWhole(PAYLOADS[payload]), name).toBe(true)
    },
  },
]
