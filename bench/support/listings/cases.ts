/** Fills a store, and names the cases that run on it. */
import { fileURLToPath } from 'node:url'
import { type Backend, consume, Queue, Topic } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'

export type Size = Readonly<Record<'messages' | 'queues' | 'groups' | 'large', number>>

const COMMAND = fileURLToPath(new URL('../../../dist/cli/main.js', import.meta.url))
const CALL = fileURLToPath(new URL('./call.mjs', import.meta.url))
const PAYLOAD = { text: 'x'.repeat(189) }

/** The title and the arguments of Node for each case. A case that changes the store comes after those that need it whole. */
export function casesOf({ messages, groups, large }: Size): (readonly [title: string, args: readonly string[]])[] {
  const call = (name: string, queue: string, ...rest: string[]) =>
    [`${name}() of ${queue}`, [CALL, name, queue, ...rest]] as const
  const verb = (line: string, ...rest: string[]) =>
    [`millrace ${line}`, [COMMAND, ...line.split(' '), ...rest]] as const
  const last = `m${messages - 1}`
  return [
    call('queues', 'store'),
    ...(groups > 0 ? [call('groups', 'topic')] : []),
    call('stats', 'ready'),
    call('explain', 'ready', last),
    call('peek', 'ready'),
    call('peek', 'large'),
    call('deadLetters', 'dead'),
    verb('status'),
    verb('upgrade'),
    verb('peek ready'),
    verb('peek ready --limit', `${messages}`),
    verb('peek large --json --limit', `${large}`),
    verb('why ready', last),
    verb('dead dead'),
    verb('dead dead --id', last),
    verb('pause ready'),
    verb('resume ready'),
    verb('cancel ready', last),
    // Each error has its number modulo 4, so each of these takes a quarter.
    verb('dead dead --requeue --yes --error', 'kind 0'),
    verb('dead dead --purge --yes --error', 'kind 1'),
    call('requeueAll', 'dead', 'kind 2'),
    call('purgeAll', 'dead', 'kind 3'),
    call('purge', 'ready'),
    call('purge', 'large'),
  ]
}

export async function fill(url: string, { messages, queues, groups, large }: Size): Promise<void> {
  const backend = backendOf(url)
  const open = (name: string) => new Queue(name, { backend })
  const [ready, dead, big] = [open('ready'), open('dead'), open('large')]
  for (let at = 0; at < messages; at += 100) {
    const entries = Array.from({ length: Math.min(100, messages - at) }, (_, n) => ({
      id: `m${at + n}`,
      payload: PAYLOAD,
    }))
    await Promise.all([ready.enqueueAll(entries), dead.enqueueAll(entries)])
  }
  await consume(
    dead.source({ until: 'empty' }),
    (delivery) => delivery.deadLetter(`kind ${Number(delivery.id.slice(1)) % 4} of ${delivery.id}`),
    { concurrency: 100 },
  )
  for (let n = 0; n < large; n += 1) await big.enqueue('x'.repeat(1e6))
  await Promise.all(Array.from({ length: queues }, (_, n) => open(`other-${n}`).enqueue(PAYLOAD)))
  const topic = groups > 0 ? new Topic('topic', { backend }) : undefined
  for (let n = 0; n < groups; n += 1) await topic?.group(`group-${n}`)
  await backend.close()
}

function backendOf(url: string): Backend {
  if (url.startsWith('sqlite')) return sqliteBackend(url, { durability: 'normal' })
  return url.startsWith('redis') ? redisBackend(url) : etcdBackend(url)
}
