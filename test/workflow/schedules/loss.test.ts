/** A worker says so if its store has lost the schedules. */
import { expect, it } from 'vitest'
import { onDriver } from '../../../src/diagnosis/open.ts'
import { inVirtualTime, MINUTE, World, wait } from './world.ts'

const DAILY = { cron: '0 12 * * *' }

it('each worker warns once of a loss, also one that has set no schedule', () =>
  inVirtualTime(async (world) => {
    const other = new World(world.backend)
    world.work()
    await world.schedules.set('report', world.queue, 'a', DAILY)
    other.work()
    await wait(1_000)
    await onDriver(world.backend, '@schedules/shop', (driver) =>
      driver.purge(['ready', 'delayed'], 100, { session: 'loss', seq: 1, floor: 1 }),
    )
    await wait(5 * MINUTE)
    for (const { warnings } of [world, other]) expect(warnings).toEqual([expect.stringContaining('has lost all')])
  }))

it('a worker without schedules gives no warning, nor one whose last schedule was removed', () =>
  inVirtualTime(async (world) => {
    world.work()
    await wait(MINUTE)
    await world.schedules.set('report', world.queue, 'a', DAILY)
    await wait(MINUTE)
    await world.schedules.keepOnly([])
    await wait(5 * MINUTE)
    expect(world.warnings).toEqual([])
  }))
