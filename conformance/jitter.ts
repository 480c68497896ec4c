/**
 * A backend whose requests and answers take a random time, as over a network, so that a cancel can come in between.
 */
import type { Backend, QueueDriver } from '../src/contract/driver/driver.ts'
import { tick } from './wait.ts'

/** A few ticks of the microtask queue, now and then one of the event loop. */
export async function gap(random: () => number): Promise<void> {
  if (random() < 0.1) return tick()
  for (let left = Math.floor(random() * 6); left > 0; left -= 1) await undefined
}

/** Wraps a backend, but not its hints. The test closes the backend itself. */
export function jitteryBackend(backend: Backend, random: () => number): Backend {
  return {
    name: backend.name,
    features: backend.features,
    open: (queue, owner) => jitteryDriver(backend.open(queue, owner), random),
    queues: () => backend.queues(),
    close: async () => {},
  }
}

function jitteryDriver(driver: QueueDriver, random: () => number): QueueDriver {
  return new Proxy(driver, {
    get(target, name) {
      const member = target[name as keyof QueueDriver] as unknown
      if (typeof member !== 'function') return member
      if (name === 'arrivals') return member.bind(target)
      return (...args: unknown[]) => delayed(() => member.apply(target, args) as Promise<unknown>, random)
    },
  })
}

async function delayed(call: () => Promise<unknown>, random: () => number): Promise<unknown> {
  await gap(random)
  const [answer] = await Promise.allSettled([call()])
  await gap(random)
  if (answer.status === 'rejected') throw answer.reason
  return answer.value
}
