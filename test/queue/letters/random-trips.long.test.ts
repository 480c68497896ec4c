/** The round trips of dead letters, in memory and on SQLite. `play-trip.ts` has the property. */
import * as fc from 'fast-check'
import { memoryBackend } from 'millrace/memory'
import { it } from 'vitest'
import { TRIPS_OF_OWN_JSON, trips } from '../../support/queue/letters/trips.ts'
import { scaled } from '../../support/scale.ts'
import { backendOn, freshPath } from '../../support/sources/sqlite/rig.ts'
import { playTrip } from './play-trip.ts'

it('a dead letter returns as it has left, or its sender is told', { timeout: scaled(120_000) }, async () => {
  const [memory, otherMemory] = [{ backend: memoryBackend() }, { backend: memoryBackend() }]
  const placeAt = (path) => ({ url: `sqlite:${path}`, backend: backendOn(path) })
  const path = freshPath()
  const file = placeAt(path)
  const places = {
    'one in memory': [memory, memory],
    'two in memory': [memory, otherMemory],
    'one store': [file, file],
    'one store twice': [file, placeAt(path)],
    'two stores': [file, placeAt(freshPath())],
  }
  const play = (trip) => playTrip(trip, places[trip.backends])
  const examples = TRIPS_OF_OWN_JSON.map((trip) => [trip])
  await fc.assert(fc.property(trips, play), { seed: 1, numRuns: scaled(400), examples })
})
