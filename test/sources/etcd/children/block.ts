import type { Queue } from 'millrace'

export interface Blocked {
  readonly held?: string
  readonly attempt?: number
  readonly aborted?: boolean
  readonly why?: string
  readonly settlement?: string
}

/** Claims a message, blocks the event loop for two leases, and then acks. */
export async function block(queue: Queue<string>, leaseMs: number): Promise<void> {
  const say = (blocked: Blocked) => process.send?.(blocked)
  const delivery = await queue.receive()
  if (delivery === undefined) throw new Error('nothing came')
  await new Promise((resolve) =>
    process.send?.({ held: delivery.id, attempt: delivery.attempt } satisfies Blocked, resolve),
  )
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2 * leaseMs)
  // One tick of the event loop is enough to abort the signal, before the handler settles.
  await new Promise((resolve) => setTimeout(resolve, 1))
  const { aborted, reason } = delivery.signal
  say({ aborted, why: reason?.why })
  say({ settlement: await delivery.ack() })
  await queue.close()
  process.disconnect()
}
