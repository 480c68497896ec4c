/**
 * An adapter for a consumer group of a Redis stream (Redis 7). Each entry has its JSON in the field `body`.
 *
 *     const orders = brokerSource('orders', redisStream(redis, 'orders', 'shipping'))
 *
 * A stream has no leases, but knows how long each delivered entry has been idle. Here an entry is free after a day of idleness.
 * So to hide an entry for a while, the adapter makes it look idle for a day less that while.
 */
import { randomUUID } from 'node:crypto'
import type { Redis } from 'ioredis'
import { BackendError } from 'millrace'
import type { Broker } from 'millrace/broker'

const DAY_MS = 86_400_000

/** One script, because a crash between the read and the lease would hide the entries for a day. */
const RECEIVE = `
  local stream, group, me, max, day, idle = KEYS[1], unpack(ARGV)
  local ids, messages = {}, {}
  for _, due in ipairs(redis.call('XPENDING', stream, group, 'IDLE', day, '-', '+', max)) do
    table.insert(ids, { due[1], due[4] + 1 })
  end
  local new = max - #ids > 0 and redis.call('XREADGROUP', 'GROUP', group, me, 'COUNT', max - #ids, 'STREAMS', stream, '>')
  for _, entry in ipairs(new and new[1][2] or {}) do table.insert(ids, { entry[1], 1 }) end
  for _, each in ipairs(ids) do
    local id, count = unpack(each)
    local entry = redis.call('XCLAIM', stream, group, me, 0, id, 'IDLE', idle, 'RETRYCOUNT', count)[1]
    if entry then table.insert(messages, { id, count, entry[2] }) end
  end
  return messages`

export function redisStream(redis: Redis, stream: string, group: string): Broker<string> {
  const me = randomUUID()
  const idleFor = (hiddenMs: number) => Math.max(0, DAY_MS - hiddenMs)
  const hide = async (id: string, ms: number) =>
    (await redis.xclaim(stream, group, me, 0, id, 'IDLE', idleFor(ms), 'JUSTID')).length > 0
  return {
    async receive(max, { leaseMs }) {
      const entries = await redis.eval(RECEIVE, 1, stream, group, me, max, DAY_MS, idleFor(leaseMs)).catch((cause) => {
        throw /NOGROUP|NOAUTH|NOPERM|WRONG/.test(cause.message) ? new BackendError(cause.message, { cause }) : cause
      })
      return (entries as [string, number, string[]][]).map(([id, deliveryCount, fields]) => ({
        id,
        receipt: id,
        bytes: Buffer.from(fields.find((_, at) => at % 2 === 1 && fields[at - 1] === 'body') ?? ''),
        deliveryCount,
        enqueuedAt: Number.parseInt(id, 10),
      }))
    },
    ack: (id) => redis.xack(stream, group, id),
    release: hide,
    extend: hide,
  }
}
