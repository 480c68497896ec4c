/** 0.13.0 knows no mark for the format of a letter. A letter that it returns whole does so beside today's code too. */
import { isDeepStrictEqual } from 'node:util'
import { Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { expect, it } from 'vitest'
import { bundled } from '../../../support/bundled.js'
import { Child, STEADY } from '../../../support/child.js'
import { FILES } from '../../../support/queue/letters/codecs.js'
import { CODECS } from '../../../support/queue/letters/trips.js'
import { TODAY } from '../../../support/releases/versions.js'
import { copyOf } from '../../../support/sources/sqlite/locked-file/shop.js'
import { freshPath } from '../../../support/sources/sqlite/rig.js'
import { codeOf } from './process.js'

const OLD = 'bfeafa80'
const program = await bundled(new URL('children/letters.ts', import.meta.url))

const PAYLOADS = { ...FILES, plain: { amount: 25 }, dated: { amount: 25, at: new Date(0) } }
const PAYLOADS_OF = {
  json: ['plain'],
  gzip: ['plain'],
  ...Object.fromEntries(['v8', 'wrapped', 'revived', 'sealed'].map((codec) => [codec, ['plain', 'dated']])),
  ...Object.fromEntries(['bytes', 'zipped file', 'ciphered file'].map((codec) => [codec, Object.keys(FILES)])),
}
/** These stand for a codec that refuses a value, one that changes it, one that keeps it, and one that takes any bytes. */
const OTHERS = ['json', 'strict gzip', 'gzip', 'v8', 'bytes']
/** With `lacksKey`, the router cannot decode the message, and the sender can. */
const WAYS_OUT = [{ all: false }, { all: true }, { all: true, lacksKey: true }]

const TRIPS = Object.entries(PAYLOADS_OF)
  .flatMap(([own, payloads]) => payloads.flatMap((payload) => OTHERS.map((other) => ({ own, payload, other }))))
  .flatMap((trip) => WAYS_OUT.map((wayOut) => ({ ...trip, ...wayOut })))
  .flatMap((trip) => ['library', 'worker', 'dashboard'].map((wayBack) => ({ ...trip, wayBack })))
  .map((trip, name) => ({ ...trip, name }))

/** Calls `work` on the first queue of each trip. */
async function onHomes<T>(path: string, work: (home: Queue, payload: unknown) => Promise<T>): Promise<T[]> {
  const backend = sqliteBackend(path, { durability: 'normal' })
  const homeOf = ({ name, own }) => new Queue(`orders-${name}`, { backend, codec: CODECS[own], maxDeliveries: 1 })
  return Promise.all(TRIPS.map((trip) => work(homeOf(trip), PAYLOADS[trip.payload]))).finally(() => backend.close())
}

/** Lets a process of a release work on a copy of a file, and returns the path of that copy. */
async function after(release: string, isRouter: boolean, file: string): Promise<string> {
  const path = copyOf(file)
  const child = new Child(program, [codeOf(release), path], [process.execPath, STEADY])
  child.tell({ isRouter, trips: TRIPS })
  await child.end()
  return path
}

async function findWhole(path: string) {
  const areWhole = await onHomes(path, async (home, payload) => {
    const [message] = (await home.peekPage({ state: 'ready' })).items
    return isDeepStrictEqual([message?.id, message?.payload, { ...message?.headers }], ['a', payload, { trace: 't' }])
  })
  return TRIPS.filter((_, at) => areWhole[at])
}

it('each letter that 0.13.0 returns whole still does, whichever release routes it or sends it back', async () => {
  const filled = freshPath()
  await onHomes(filled, (home, payload) => home.enqueue(payload, { id: 'a', headers: { trace: 't' } }))
  const routed = { [OLD]: await after(OLD, true, filled), [TODAY]: await after(TODAY, true, filled) }
  const wholeWith = async (router, sender) => findWhole(await after(sender, false, routed[router]))

  const before = await wholeWith(OLD, OLD)
  expect(before.length).toBeGreaterThan(TRIPS.length / 5)
  for (const [router, sender] of [
    [OLD, TODAY],
    [TODAY, OLD],
    [TODAY, TODAY],
  ]) {
    const whole = await wholeWith(router, sender)
    const broken = before.filter((trip) => !whole.includes(trip))
    expect.soft(broken, `${router} routes, and ${sender} sends back`).toEqual([])
    if (router === sender) expect(whole.length, 'the marks bring more letters home').toBeGreaterThan(before.length)
  }
})
