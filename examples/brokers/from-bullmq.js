/**
 * Moves the waiting and delayed jobs of BullMQ 6 into a queue of Millrace, with their names, priorities and due times.
 *
 *     await moveJobs(new BullQueue('mails', { connection }), mails)
 *
 * Stop the workers of BullMQ first, because the move takes no locks. After a crash, run the move again: a forward stores no job
 * twice. The jobs of schedulers and flows stay in BullMQ, and so does a job that the new queue refuses.
 */
import { consume } from 'millrace'
import { brokerSource } from 'millrace/broker'

/** `entryOf` gets the `id`, `name` and `data` of a job, and returns its new `payload` with any options of `enqueue`. */
export async function moveJobs(from, to, entryOf = ({ data }) => ({ payload: data })) {
  const ids = await from.getRanges(['waiting', 'prioritized', 'delayed'], 0, -1, true)
  const client = await from.getBackend().client
  const unread = ids.toReversed()
  const broker = {
    async receive() {
      for (; unread.length > 0; unread.pop()) {
        const job = await from.getJob(unread.at(-1))
        if (!job || job.repeatJobKey || job.parentKey) continue
        // Only the score has the due time of a retry. Its lowest twelve bits are a counter.
        const dueAt = Math.floor((await client.zscore(from.toKey('delayed'), job.id)) / 4_096)
        const { name, data, priority } = job
        const bytes = Buffer.from(JSON.stringify({ name, data, priority, dueAt }))
        return [{ id: unread.pop(), receipt: job, bytes, enqueuedAt: job.timestamp }]
      }
      return []
    },
    ack: (job) => job.remove(),
    // A job stays in its place until its ack.
    release() {},
    extend() {},
  }
  return consume(brokerSource(from.name, broker, { until: 'empty' }), ({ id, payload: job, forward }) => {
    const { name, data, priority = 0, dueAt } = job
    const kept = { headers: { name }, priority: Math.min(priority, 65_535), delayMs: dueAt - Date.now() }
    const { payload, ...options } = entryOf({ id, name, data })
    return forward(to, payload, { ...kept, ...options })
  })
}
