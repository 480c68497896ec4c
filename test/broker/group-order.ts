import type { Delivery } from 'millrace'

/** Wraps a handler of the numbers from 0, which were sent to `groups` in turn. Notes each message that starts out of its turn. */
export function watchOrder(groups: number, work: (delivery: Delivery<number>) => unknown = () => {}) {
  const [done, started] = [new Set<number>(), new Set<number>()]
  const outOfOrder: number[] = []
  async function handle(delivery: Delivery<number>): Promise<void> {
    const { payload } = delivery
    if ((payload >= groups && !done.has(payload - groups)) || started.has(payload + groups)) outOfOrder.push(payload)
    started.add(payload)
    await work(delivery)
    done.add(payload)
  }
  return { handle, done, outOfOrder }
}
