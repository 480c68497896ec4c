/**
 * Leaves routed letters, a receipt, and a queue with both ageing and keys, on any release from a66dfeb3 on.
 * `stores/letters.ts` goes on from there.
 */
import { CENTURY_MS } from './shop.js'

export const OWN = { key: 'acme', priority: 3, headers: { trace: 't' } }
const retention = { outcomesMs: CENTURY_MS, maxOutcomes: 1_000 }

/** `other` is a second backend on the same store, so a move between the two takes two steps. */
export async function fillLetters({ Queue, deadLetter, drain, mergeMap, pipe }, backend, other) {
  async function route(name, to) {
    const home = new Queue(name, { backend, retention })
    await home.enqueue(25, { id: 'a', ...OWN })
    const fail = mergeMap(() => Promise.reject(new Error('no funds')), 1)
    await drain(pipe(home.source(), deadLetter({ to, when: () => true }), fail), { onFailure() {} })
    return home
  }
  await route('near', new Queue('near-refused', { backend }))
  await route('far', new Queue('far-refused', { backend: other }))

  const from = new Queue('half-refused', { backend: withoutCancels(other) })
  const half = await route('half', from)
  await half.deadLetters.requeueAll({ from }).catch(() => {})
  await (await half.tryReceive()).ack()

  const aged = new Queue('aged-keys', { backend, perKey: {}, ageing: { stepMs: CENTURY_MS / 1_000 } })
  for (const id of ['b4', 'b3', 'a5', 'a4']) await aged.enqueue(id, { id, key: id[0], priority: Number(id[1]) })
}

/** Stops a sender after its first step, as a crash would: the letter has returned, and is not deleted. */
function withoutCancels(backend) {
  const open = backend.open.bind(backend)
  backend.open = (...args) => Object.assign(open(...args), { cancel: () => Promise.reject(new Error('crash')) })
  return backend
}
