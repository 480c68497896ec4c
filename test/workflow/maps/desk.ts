import type { Delivery, QueueOptions } from 'millrace'
import { type World, wait } from '../../support/workflow/world.ts'

/** A task with a worker of 100 lanes, which notes its calls. By default a call takes 10 ms, and returns its input. */
export function deskIn(
  { task, quiet }: World,
  handler: (delivery: Delivery<number>) => unknown = ({ payload }) => wait(10).then(() => payload),
  options: Partial<QueueOptions<number>> = {},
  workOptions: object = {},
) {
  const desk = { queue: task<number, unknown>(undefined, options), begun: [] as number[], running: 0, mostAtOnce: 0 }
  const noting = async (delivery: Delivery<number>) => {
    desk.begun.push(delivery.payload)
    desk.mostAtOnce = Math.max(desk.mostAtOnce, ++desk.running)
    try {
      return await handler(delivery)
    } finally {
      desk.running -= 1
    }
  }
  void desk.queue.work(noting, { ...quiet, concurrency: 100, retry: { baseMs: 5 }, ...workOptions })
  return desk
}

export const statesOf = (ends: readonly { readonly state: string }[]) => ends.map(({ state }) => state)
