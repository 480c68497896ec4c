/** Orders that fail in a real pipeline, and move to another queue. */
import { type Backend, type Codec, deadLetter, flatMapPayload, mergeMap, Queue, type QueueOptions, run } from 'millrace'

/** A codec whose text looks like a payload, but is none. */
export const ENVELOPE: Codec<unknown> = {
  name: 'envelope',
  encode: (data) => Buffer.from(JSON.stringify({ data })),
  decode: (bytes) => JSON.parse(Buffer.from(bytes).toString()).data,
}

/** A schema that wraps its input, so a second run would show. */
export const WRAPPING = {
  '~standard': { version: 1, vendor: 'test', validate: (order) => ({ value: { order } }) },
} as const

/** `order-0`, `order-1`, … fail with these errors. Their customers and keys are `c0`, `c1`, … */
export async function refuseOrders(
  backend: Backend,
  errors: readonly string[],
  {
    other = backend,
    otherCodec,
    ...options
  }: Partial<QueueOptions<unknown>> & { other?: Backend; otherCodec?: Codec<unknown> } = {},
) {
  const orders = new Queue('orders', { backend, onWarning: () => {}, ...options })
  const refused = new Queue('refused', { backend: other, ...(otherCodec && { codec: otherCodec }) })
  const extras = { priority: 3, headers: { trace: 'SyntaxError: sesame' } }
  await orders.enqueueAll(
    errors.map((_, at) => ({ id: `order-${at}`, key: `c${at}`, payload: { customer: `c${at}`, zip: '' }, ...extras })),
  )
  const ship = ({ id }: { id: string }) => Promise.reject(new Error(errors[Number(id.slice('order-'.length))]))
  const failAll = () =>
    run(orders.source({ until: 'empty' }).pipe(deadLetter({ to: refused, when: () => true }), mergeMap(ship, 1)))
  await failAll()
  return { orders, refused, failAll }
}

/** Sets the second row of the message `a.csv` aside. */
export async function setRowAside(files: Queue, to: Queue): Promise<void> {
  await files.enqueue(['good', 'bad', 'good'], { id: 'a.csv' })
  const split = flatMapPayload((rows) => rows, { setAside: { to, when: () => true } })
  const save = async ({ payload }) => payload === 'bad' && Promise.reject(new Error('no price'))
  await run(files.source({ until: 'empty' }).pipe(split, mergeMap(save, 1)))
}
