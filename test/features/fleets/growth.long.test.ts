/**
 * A job costs no more with 12 workers than with 2, whichever feature it uses.
 *
 *   features.ts          the features, which cover each stored setting
 *   rounds.real-time.ts  plays a fleet under a busy or a calm load, and counts on the wire
 *   exceptions.ts        what does grow
 *
 * A cost that grows with the fleet shows in each round. A slow machine makes only some rounds dearer. So the large
 * fleet passes as soon as a few of its rounds have kept each bound.
 */
import { beforeAll, describe, expect, it } from 'vitest'
import { SETTINGS } from '../../../src/contract/settings/settings.ts'
import { parseEtcd, parsePostgres, parseRedis, startMeter } from '../../support/quiet-service/meters.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'
import { STORES } from '../../support/store-outages/stores.ts'
import { EXCEPTIONS } from './exceptions.ts'
import { FEATURES, type Feature, type Load } from './features.ts'
import { type Cost, Rounds, type Site } from './rounds.real-time.ts'

ignorePostgresStalls()

const [FEW, MANY] = [2, 12]
const GOOD_ROUNDS = 3
const MAX_ROUNDS = { busy: 10, calm: 20 }
const PARSERS = { Redis: parseRedis, PostgreSQL: parsePostgres, etcd: parseEtcd }

/** Names each setting, and each field of a group as in `rate.limit`. */
function fieldsOf(settings: object): string[] {
  return Object.entries(settings).flatMap(([name, value]) =>
    typeof value === 'object' ? [name, ...Object.keys(value).map((field) => `${name}.${field}`)] : name,
  )
}

// The compiler holds `SETTINGS` to the type of the stored settings.
it('the features set each field of the stored settings', () => {
  const set = Object.values<Feature>(FEATURES).flatMap(({ queue = {} }) => fieldsOf(queue))
  expect(fieldsOf(SETTINGS).filter((field) => !set.includes(field))).toEqual([])
})

describe.each(STORES)('on %s', (name, store) => {
  let site: Site

  beforeAll(async () => {
    const server = await store.start()
    const meter = () => startMeter(server.port, PARSERS[name])
    const meters = { producer: await meter(), workers: await meter() }
    const workers = Array.from({ length: MANY }, () => store.backend(meters.workers.port))
    site = { meters, workers, producer: store.backend(meters.producer.port) }
    return async () => {
      await Promise.all([site.producer, ...workers].map((backend) => backend.close()))
      await Promise.all([meters.producer.stop(), meters.workers.stop(), server.stop()])
    }
  })

  /** The median of the small fleet's requests for a job. */
  async function requestsOfFew(feature: Feature, load: Load): Promise<number> {
    await using rounds = new Rounds(site, feature, load, FEW)
    await rounds.start()
    const costs = [await rounds.play(), await rounds.play(), await rounds.play()]
    return costs.map(({ requests }) => requests).sort((a, b) => a - b)[1]
  }

  function boundsOf(title: string, load: Load, requestsOfFew: number): [keyof Cost, number][] {
    // On etcd, the first of the writes that meet succeeds, and each other one needs a second try.
    const factor = name === 'etcd' && load === 'busy' ? 2 : 1.1
    // A large fleet has up to two deputies for the worker that a job wakes.
    const spare = load === 'calm' ? 2 : 1
    const mayGrow = EXCEPTIONS.some(
      ({ stores, features, loads }) => stores.includes(name) && features.includes(title) && loads.includes(load),
    )
    const requests = mayGrow ? Number.POSITIVE_INFINITY : factor * requestsOfFew + spare
    return Object.entries({ requests, locksOfWorkers: 0, locksOfProducer: 0 })
  }

  describe.each(['busy', 'calm'] as const)(`${MANY} %s workers pay no more for a job than ${FEW}`, (load) => {
    // If one job runs at a time, both loads are alike.
    const features = Object.entries<Feature>(FEATURES).filter(([, { isSerial }]) => load === 'busy' || !isSerial)

    it.for(features)('with %s', async ([title, feature], { skip }) => {
      if (feature.needs && !site.producer.features[feature.needs]) skip()
      const bounds = boundsOf(title, load, await requestsOfFew(feature, load))
      await using rounds = new Rounds(site, feature, load, MANY)
      await rounds.start()
      const costs: Cost[] = []
      const unmet = () =>
        bounds.filter(([cost, most]) => costs.filter((each) => each[cost] <= most).length < GOOD_ROUNDS)
      while (costs.length < MAX_ROUNDS[load] && unmet().length > 0) costs.push(await rounds.play())
      const describeCost = ([cost, most]) =>
        `${cost}: at most ${most.toFixed(1)}, but ${costs.map((each) => each[cost].toFixed(1)).join(' ')}`
      expect(unmet().map(describeCost)).toEqual([])
    })
  })
})
