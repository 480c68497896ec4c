/**
 * Moves the waiting and delayed jobs of BullMQ 6 into a queue of Millrace, with their names, priorities and due times.
 *
 *     await moveJobs(new BullQueue('mails', { connection }), mails)
 *
 * Stop the workers of BullMQ first, because the move takes no locks. After a crash, run the move again: a forward stores no job
 * twice. The jobs of schedulers and flows stay in BullMQ, and so does a job that the new queue refuses.
 */
import { BackendUnavailableError, consume } from 'millrace'
import { brokerSource } from 'millrace/broker'

/** `entryOf` gets the `id`, `name` and `data` of a job, and returns its new `payload` with any options of `enqueue`. */
export async function moveJobs(from, to, entryOf = ({ data }) => ({ payload: data })) {
  const ids = await from.getRanges(['waiting', 'prioritized', 'delayed'], 0, -1, true)
  const client = await from.getBackend().client
  const unread = ids.toReversed()
  async function read(id) {
    const job = await from.getJob(id)
    if (!job || job.repeatJobKey || job.parentKey) return undefined
    // Only the score has the due time of a retry. Its lowest twelve bits are a counter.
    const dueAt = Math.floor((await client.zscore(from.toKey('delayed'), id)) / 4_096)
    const { name, data, priority } = job
    const bytes = Buffer.from(JSON.stringify({ name, data, priority, dueAt }))
    return { id, receipt: job, bytes, enqueuedAt: job.timestamp }
  }
  let isReading = false
  const broker = {
    async receive() {
      // In a long outage, the source calls again while a read still hangs. After this error, it calls again later.
      if (isReading) throw new Error('Redis has not answered yet')
      while (unread.length > 0) {
        const id = unread.pop()
        isReading = true
        try {
          const message = await read(id)
          if (message) return [message]
        } catch (error) {
          unread.push(id)
          throw error
        } finally {
          isReading = false
        }
      }
      return []
    },
    ack: (job) => job.remove(),
    // A job stays in its place until its ack. A release without a delay returns the answer of a call that has hung.
    release(job, delayMs) {
      if (delayMs === 0) unread.push(job.id)
    },
    extend() {},
  }
  return consume(brokerSource(from.name, broker, { until: 'empty' }), ({ id, payload: job, forward }) => {
    const { name, data, priority = 0, dueAt } = job
    const kept = { headers: { name }, priority: Math.min(priority, 65_535), runAt: new Date(dueAt) }
    const { payload, ...options } = entryOf({ id, name, data })
    return forward(to, payload, { ...kept, ...options }).catch((error) => {
      // The job is not at fault if the store is down, so it comes again.
      if (error instanceof BackendUnavailableError) unread.push(id)
      throw error
    })
  })
}
