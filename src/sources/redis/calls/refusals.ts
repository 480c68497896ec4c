/**
 * Converts the *refusals* of the backend's Lua script to Millrace errors, for `batcher.ts` and `driver.ts`. A refusal
 * is a normal reply that reports a failure, such as a full queue.
 *
 * The Lua code returns refusals instead of raising errors. An error would abort the script halfway, and Redis does not
 * undo the writes that a script has already made.
 */

import {
  BackendError,
  BackendUnavailableError,
  describeValue,
  LimitError,
  type MillraceError,
  QueueFullError,
  StoreVersionError,
  TokenExpiredError,
  UnsupportedError,
} from '../../../contract/errors/errors.ts'
import { adviceToDrainFirst, keyWithoutKeyQueue } from '../../../contract/settings/settings-checks.ts'
import { oldFormatError } from '../../backend/old-format.ts'
import { asBackendError } from '../errors.ts'
import { KEY_AGEING_VERSION, OLD_VERSION, VERSION } from '../keys.ts'
import { type Fields, fieldIn, fieldsIn, numberIn, type Reply, textIn } from './wire.ts'

const REFUSAL = Buffer.from('refusal')

/**
 * Returns the fields of a reply that reports a failure (a *refusal*), or `undefined` for any other reply. It must be
 * fast, because every reply passes through it.
 */
function fieldsOfRefusal(reply: Reply): Fields | undefined {
  const name = Array.isArray(reply) && reply.length === 2 ? reply[0] : undefined
  return name instanceof Uint8Array && REFUSAL.equals(name) ? fieldsIn(fieldIn(reply, 'refusal')) : undefined
}

/**
 * Whether the reply says that the server has no settings for the queue, for example after a restart without
 * persistence.
 */
export function isQueueLost(reply: Reply): boolean {
  const { kind } = fieldsOfRefusal(reply) ?? {}
  return kind !== undefined && textIn(kind) === 'lost'
}

/**
 * If the reply reports a failure (a *refusal*), returns the matching error. Otherwise returns `undefined`. `queueOf`
 * maps a Redis key to the name of its queue.
 */
export function refusalIn(reply: Reply, queueOf: (key: string) => string): MillraceError | undefined {
  const refusal = fieldsOfRefusal(reply)
  return refusal && errorOf(refusal, queueOf)
}

function errorOf(refusal: Fields, queueOf: (key: string) => string): MillraceError {
  const text = (name: string) => textIn(refusal[name])
  const number = (name: string) => numberIn(refusal[name])
  switch (text('kind')) {
    case 'full': {
      const key = refusal['fullKey'] ? text('fullKey') : undefined
      return new QueueFullError(queueOf(text('key')), text('limit') as 'maxLength' | 'maxBytes', number('max'), key)
    }
    case 'limit':
      return new LimitError(text('limit'), number('max'), number('size'))
    case 'format':
      return number('version') === OLD_VERSION
        ? oldFormatError(`queue ${describeValue(queueOf(text('key')))} on the Redis server`, OLD_VERSION, VERSION)
        : new StoreVersionError('the Redis server', number('version'), KEY_AGEING_VERSION)
    case 'order': {
      const why = `${number('count')} messages or keys are waiting, because the redis backend can reorder at most ${number('max')}`
      const setting = text('setting')
      return new UnsupportedError(
        'redis',
        setting,
        `${setting} cannot change while ${why}. ${adviceToDrainFirst(setting)}`,
      )
    }
    case 'key':
      return keyWithoutKeyQueue(text('key'))
    case 'expired':
      return new TokenExpiredError(
        'a request was retried after Redis had deleted its stored reply, so its result is unknown. It was not run again',
      )
    case 'overtaking':
      return new BackendUnavailableError('an earlier request has not reached the store')
    case 'forbidden':
      return new BackendError(`NOPERM: the ACL of the Redis user lacks ${text('what')}. Nothing was changed`)
    case 'unusable':
      return caughtError(`key ${describeValue(text('key'))} cannot be used: ${text('reason')}`)
    default:
      return caughtError(text('reason'))
  }
}

/**
 * Converts a Redis error that the Lua script has caught and returned. It is classified as permanent or temporary by the
 * same rules as an error that Redis returns directly.
 */
function caughtError(reason: string): MillraceError {
  return asBackendError(
    Object.assign(new Error(`in user_script: ${reason}`), { name: 'ReplyError' }),
    'the Redis server',
  )
}
