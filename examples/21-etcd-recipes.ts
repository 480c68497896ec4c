/** The three queues of etcd-recipes, on etcd: a FIFO queue, a priority queue, and a work queue that survives a killed consumer. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'

const backend = etcdBackend({ hosts: process.env['ETCD_HOSTS'] ?? 'http://127.0.0.1:2379' })

/** `DistributedQueue`. A take removes its message at once, so a crash just afterwards loses the message. */
async function fifoQueue(): Promise<void> {
  await using letters = new Queue<string>('letters', { backend })
  await letters.enqueueAll([{ payload: 'a' }, { payload: 'b' }, { payload: 'c' }])
  console.log('in order:', await letters.take(), await letters.take(), await letters.take())
  console.log('empty:', await letters.tryTake())
}

/** `DistributedPriorityQueue`. The lowest number goes first, and equal numbers keep their order. */
async function priorityQueue(): Promise<void> {
  await using chores = new Queue<string>('chores', { backend })
  await chores.enqueue('sweep', { priority: 9 })
  await chores.enqueue('dust', { priority: 9 })
  await chores.enqueue('cook', { priority: 1 })
  console.log('by priority:', await chores.take(), await chores.take(), await chores.take())
}

/** `DistributedWorkQueue`. A message stays in etcd until its ack, and comes back when the lease of a dead consumer ends. */
async function workQueue(): Promise<void> {
  await using jobs = new Queue<string>('jobs', { backend })
  await jobs.enqueue('report')

  const consumer = fork(import.meta.filename, ['consumer'])
  const [claimed] = await once(consumer, 'message')
  consumer.kill('SIGKILL')
  console.log('killed a consumer during', claimed)

  for await (const job of jobs.source({ until: 'idle' })) {
    console.log(`finished ${job.payload}, attempt ${job.attempt}:`, await job.ack())
  }
}

/** Runs in a second process, which claims the job and never acks it. */
async function doomedConsumer(): Promise<void> {
  const job = await new Queue<string>('jobs', { backend, leaseMs: 3_000 }).receive()
  process.send?.(`${job?.payload}, attempt ${job?.attempt}`)
  await once(process, 'disconnect')
}

if (process.argv[2] === 'consumer') await doomedConsumer()
else {
  await fifoQueue()
  await priorityQueue()
  await workQueue()
}
await backend.close()

// Prints:
// in order: a b c
// empty: undefined
// by priority: cook sweep dust
// killed a consumer during report, attempt 1
// finished report, attempt 2: settled
