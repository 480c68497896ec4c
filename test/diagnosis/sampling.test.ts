import { expect, it } from 'vitest'
import { clockOf } from '../../src/contract/runtime/clock.ts'
import { diagnoseQueue } from '../../src/diagnosis/sampling.ts'
import { watchMemory } from '../support/http/monitor/rig.ts'

it.each([
  { readMs: 0, arrivals: 0, samples: 5 },
  { readMs: 1_500, arrivals: 0, samples: 2 },
  { readMs: 1_500, arrivals: 1, samples: 5 },
])('takes $samples samples if a read waits $readMs ms, and $arrivals messages arrive meanwhile', async (given) => {
  const { backend, scheduler, make, pass, awaiting, countOf } = watchMemory()
  const worker = await make('q')
  await worker.add(1)
  const driver = backend.open('q', { close: () => driver.close() })
  const slowly = async (read) => {
    pass(given.readMs)
    if (given.arrivals > 0) await worker.add(given.arrivals)
    return read(driver)
  }
  const { findings } = await awaiting(diagnoseQueue('q', slowly, { clock: clockOf(scheduler) }))
  expect([countOf('stats'), findings]).toMatchObject([given.samples, [{ code: 'no-consumer' }]])
})
