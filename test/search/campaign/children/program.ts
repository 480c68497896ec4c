/** One process of a campaign. It says `ready`, works until it hears `end`, and must then exit by itself. */
import { openSync, writeSync } from 'node:fs'
import type { Backend } from 'millrace'
import { backendOf, type Target } from '../../../support/campaign-target.ts'
import { Random } from '../../../support/random.ts'
import { Actor, type Queues } from '../../workload/actor.ts'
import { lineOf, type Note, witnessed } from '../../workload/history.ts'
import type { Plan } from '../../workload/plan.ts'
import { runProducer } from '../../workload/producer.ts'
import { runFinisher, runWorker } from '../../workload/workers.ts'
import type { ProcessOrders } from '../host.ts'

interface Orders extends ProcessOrders {
  readonly role: 'producer' | 'worker' | 'finisher'
  readonly plan: Plan
  readonly target: Target
}

const { role, name, plan, seed, target, notes }: Orders = JSON.parse(process.argv[2] as string)
const file = openSync(notes, 'w')
// The write blocks. So `kill -9` cannot come between a call and the note that was written before it.
const note = (each: Note) => void writeSync(file, `${lineOf({ at: Date.now(), process: name, ...each })}\n`)
const backend = witnessed(role === 'producer' ? withNewIds(backendOf(target)) : backendOf(target), note)
const actor = new Actor(name, plan, backend, new Random(seed), note)

let hasEnded = false
process.on('message', () => {
  hasEnded = true
  for (const stop of actor.stoppers.values()) stop()
})
const exitAsOrphan = () => process.exit(1)
process.on('disconnect', exitAsOrphan)

// These queues stay open, so that the backend keeps its connections as that of a service would.
const queues = actor.open()
while (!(await queues.jobs.stats().catch(actor.onCallError)));
process.send?.('ready')

if (role === 'finisher') await runFinisher(actor, queues, Promise.resolve(), 200)
else while (!hasEnded) await (role === 'producer' ? runProducer(actor, queues, 50, 100) : workOneShift(actor.open()))

await backend.close()
process.off('disconnect', exitAsOrphan)
process.disconnect()

/** A producer gives each message a new id, for the checker. Most enqueues say so, as those with generated ids do. */
function withNewIds(backend: Backend): Backend {
  const open = backend.open.bind(backend)
  backend.open = (queue, owner) => {
    const driver = open(queue, owner)
    const enqueue = driver.enqueue.bind(driver)
    const isOwn = ({ id }: { readonly id: string }) => id.startsWith(`${name}-`)
    driver.enqueue = (batch, token, hasNewIds) =>
      enqueue(batch, token, hasNewIds || (token.seq % 4 > 0 && batch.every(isOwn)))
    return driver
  }
  return backend
}

async function workOneShift(own: Queues): Promise<void> {
  await runWorker(actor, own, actor.random.pick([1, 1, 2]), 200 + actor.random.below(4_000))
  await Promise.all(Object.values(own).map((each) => each?.close()))
}
