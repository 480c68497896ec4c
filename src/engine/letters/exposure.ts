/**
 * Prevents an encrypted payload from being stored as plain JSON by accident. That would happen if a queue with a custom
 * (for example, encrypting) codec moved payloads to a queue that has no `codec` option. Two features move payloads
 * automatically: `deadLetter({ to })`, and `setAside`, which moves the bad rows of a message.
 *
 * The check runs when a consumer starts, and again before each move.
 */
import { ownCodec } from '../../contract/codecs/codec.ts'
import { describeValue, InvalidOptionError } from '../../contract/errors/errors.ts'
import { type AnyQueue, openQueueOf } from '../store/open-queue.ts'

type Home = Pick<AnyQueue, 'name' | 'options'>

/** Returns an error if `home` has a custom codec, but the target queue `to` has no `codec` option. */
export function exposureOf(home: Home, to: object | undefined, field: string): Error | undefined {
  const [own, target] = [ownCodec(home.options.codec), to && openQueueOf(to)]
  if (!own || !target || target.options.codec) return undefined
  const message =
    `the queue in ${field} has no codec option, so it would store payloads as plain JSON, but queue ${describeValue(home.name)} has the codec ${describeValue(own.name)}. ` +
    `Give queue ${describeValue(target.name)} that codec too, or pass codec: json() if plain JSON is intended. ` +
    'A queue cannot change its codec, so if it already exists with JSON, encrypting needs a queue with a new name'
  return new InvalidOptionError(field, target.name, 'a queue with a codec', message)
}

/**
 * Throws if a pipeline would move payloads from a queue with a custom codec to a queue without one, which would store
 * them as plain JSON. Called when a consumer starts.
 */
export function refuseExposure(
  home: Home,
  lettersTo: readonly (object | undefined)[],
  asideTo: readonly object[],
): void {
  const [exposure] = [
    ...lettersTo.map((to) => exposureOf(home, to, 'deadLetter.to')),
    ...asideTo.map((to) => exposureOf(home, to, 'setAside.to')),
  ].filter(Boolean)
  if (exposure) throw exposure
}
