/** The second process of `watch.ts`. Its handlers report the time as their progress, once a second, and return the time of their end. */
import { setTimeout } from 'node:timers/promises'
import { consume, type Delivery, Queue } from 'millrace'
import { BACKENDS, type StoreName } from './backends.ts'
import { now } from './redis/store.ts'
import { serve } from './remote.ts'

async function work(store: StoreName, url: string, name: string, concurrency: number, steps: number): Promise<void> {
  async function report({ progress }: Delivery<number>): Promise<number> {
    await setTimeout(1_000 * Math.random())
    for (let step = 0; step < steps; step += 1) {
      progress(now())
      await setTimeout(1_000)
    }
    return now()
  }

  await using queue = new Queue<number>(name, { backend: BACKENDS[store](url) })
  await consume(queue.source({ until: 'idle' }), report, { concurrency, storeResult: true })
}

export type Verbs = { work: typeof work }
serve({ work })
