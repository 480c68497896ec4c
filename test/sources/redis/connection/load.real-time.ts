import { consume, type Delivery, type Queue } from 'millrace'
import { pause } from '../../../support/real-time.ts'
import { Effects } from '../../../support/rig.ts'
import { until } from '../../../support/wait.ts'

/** Keeps four producers and a consumer at work on a queue, and counts the messages. */
export function underLoad(queue: Queue<string>) {
  const confirmed: string[] = []
  const delivered: string[] = []
  const effects = new Effects()
  const errors: unknown[] = []
  let isOver = false
  const produce = async (prefix: string) => {
    for (let number = 0; !isOver; number += 1) {
      await queue.enqueue(prefix + number).then(
        () => confirmed.push(prefix + number),
        (error) => errors.push(error),
      )
      await pause(10)
    }
  }
  const producers = [...'abcd'].map(produce)
  const source = queue.source()
  const handle = async (delivery: Delivery<string>) => {
    delivered.push(delivery.payload)
    await effects.handle(delivery)
  }
  consume(source, handle, { concurrency: 4 }).catch((error) => errors.push(error))
  return {
    async goesOn(): Promise<void> {
      const before = delivered.length
      await until('more messages are delivered', () => delivered.length > before + 20)
    },
    /** Stops the producers, lets the consumer empty the queue, and counts. */
    async end() {
      isOver = true
      await Promise.all(producers)
      await until('the queue is empty', async () => {
        const { ready, claimed } = await queue.stats()
        return ready + claimed === 0
      })
      await source.stop()
      const seen = new Set(delivered)
      const lost = confirmed.filter((payload) => !seen.has(payload)).length
      // A payload comes twice if its message is delivered again, or was stored under two ids.
      return { lost, twice: effects.doubled.length + effects.size - seen.size, errors }
    },
  }
}
