/** Checks the messages and the errors of an adapter, which may be the user's own code. */
import {
  BackendError,
  BackendUnavailableError,
  describeValue,
  InvalidOptionError,
  MillraceError,
} from '../contract/errors.js'
import { duration, integer, name, record } from '../contract/options.js'
import { describeReason } from '../engine/reporting/describe.js'
import type { BrokerMessage } from './broker.js'

const count = integer(1)
const instant = duration(0)

/** Throws a `BackendError` that names the first wrong field in the answer of a `receive`. */
export function checkMessages(source: string, answer: readonly BrokerMessage[], max: number): void {
  try {
    if (!Array.isArray(answer)) throw new InvalidOptionError('receive()', answer, 'an array')
    if (answer.length > max) throw new InvalidOptionError('receive().length', answer.length, `${max} at most`)
    for (const message of answer) checkMessage(message)
  } catch (cause) {
    const problem = (cause as Error).message
    throw new BackendError(`the broker of ${describeValue(source)} gave a wrong answer: ${problem}`, { cause })
  }
}

function checkMessage(message: BrokerMessage): void {
  record(message, 'message')
  const { id, receipt, bytes, deliveryCount = 1, enqueuedAt = 0, key, headers = {} } = message
  name(id, 'message.id')
  if (receipt === undefined) throw new InvalidOptionError('message.receipt', receipt, 'given')
  // The error names only the type, because the value is a payload.
  if (!ArrayBuffer.isView(bytes)) throw new TypeError(`message.bytes must be a Uint8Array, not of type ${typeof bytes}`)
  count(deliveryCount, 'message.deliveryCount')
  instant(enqueuedAt, 'message.enqueuedAt')
  if (key !== undefined) name(key, 'message.key')
  record(headers, 'message.headers')
  for (const [header, value] of Object.entries(headers))
    if (typeof value !== 'string') throw new InvalidOptionError(`message.headers.${header}`, value, 'a string')
}

/** Makes an outage of each error that is not one of Millrace. */
export function typedError(cause: unknown): MillraceError {
  if (cause instanceof MillraceError) return cause
  return new BackendUnavailableError(`a call to the broker failed: ${describeReason(cause)}`, { cause })
}

/** The error that ends a source, because the broker would refuse a repeat too. */
export function refusal(broker: string, cause: unknown): BackendError {
  return new BackendError(`${broker} refused a call: ${describeReason(cause)}`, { cause })
}
