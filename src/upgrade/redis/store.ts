/**
 * The Redis implementation of `OldStore`, which `upgrade()` loads for a Redis backend. It finds the queues in format 1,
 * and calls `convert.lua` for each of them until the queue is converted.
 */
import { BackendError, describeValue } from '../../contract/errors/errors.ts'
import type { RedisBackend } from '../../sources/redis/backend.ts'
import { refusalIn } from '../../sources/redis/calls/refusals.ts'
import { Script } from '../../sources/redis/calls/script.ts'
import { type Fields, fieldsIn, numberIn, textIn } from '../../sources/redis/calls/wire.ts'
import { keysOf, OLD_SUFFIX, OLD_VERSION, VERSION } from '../../sources/redis/keys.ts'
import { type FoundQueue, isReserved, type OldStore } from '../old-store.ts'
import { SOURCE } from './source.ts'

/**
 * The key suffixes that the script needs, in order: the old records, the old payloads, the upgrade's work list, the old
 * sets for each state, and the old settings.
 */
const OLD_SUFFIXES = ['m', 'p', 'upgrade', ...['r', 'o', 'd', 'c', 't', 'x', 'e'], OLD_SUFFIX]

export function oldStoreOf(backend: RedisBackend): OldStore {
  const script = new Script(SOURCE)

  /** Runs one command of the script. Resolves to `undefined` if the queue needs no upgrade. */
  async function call(queue: string, verb: string, args = {}): Promise<Fields | undefined> {
    const prefix = backend.oldPrefixOf(queue)
    const keys = [...keysOf(prefix), ...OLD_SUFFIXES.map((suffix) => `${prefix}:${suffix}`)]
    // The first argument is normally a session id, which this script does not need.
    const reply = await backend.run(script, keys, ['', verb, JSON.stringify(args)])
    const refusal = refusalIn(reply, () => queue)
    if (refusal) throw refusal
    return reply === null ? undefined : fieldsIn(reply)
  }

  async function findReserved(queue: string): Promise<string | undefined> {
    for (let cursor = '0'; ;) {
      const { id, cursor: next } = (await call(queue, 'find_reserved', { cursor })) ?? {}
      if (id) return textIn(id)
      cursor = next ? textIn(next) : '0'
      if (cursor === '0') return undefined
    }
  }

  async function inspectQueue(name: string): Promise<FoundQueue[]> {
    const found = await call(name, 'inspect')
    if (!found) return []
    const { messages, outcomes, isEphemeral } = found
    if (isEphemeral && numberIn(messages) > 0) throw wouldExpire(name)
    return [{ name, messages: numberIn(messages), outcomes: numberIn(outcomes), reservedId: await findReserved(name) }]
  }

  return {
    async inspect() {
      const queues: FoundQueue[] = []
      for (const name of (await backend.names.scan()).oldNames) queues.push(...(await inspectQueue(name)))
      return queues.length > 0 ? { from: OLD_VERSION, to: VERSION, queues } : undefined
    },

    async *convert(queues) {
      for (const { name } of queues) {
        for (;;) {
          const batch = await call(name, isReserved(name) ? 'discard' : 'batch')
          if (!batch) break
          const { moved, renamed } = batch
          yield { queue: name, done: numberIn(moved), renamed: numberIn(renamed) }
        }
      }
    },
  }
}

function wouldExpire(queue: string): BackendError {
  return new BackendError(
    `cannot upgrade queue ${describeValue(queue)}: an ephemeral queue now has the same name, and would lose the old messages. ` +
      'Nothing was changed. Stop its processes, wait until it has expired, and upgrade again',
  )
}
