/**
 * The errors of real clients, recorded on loopback, so that a test needs no client. `record.mjs` writes the lines of `errors.jsonl`, and
 * `docs/contributing/client-errors.md` names the versions and the servers. Each `truth` is model-labelled, from what was done to the server.
 */
import { readFileSync } from 'node:fs'

export interface Entry {
  readonly client: string
  /**
   * - `down`, `busy`, `blip`: the service is away, is overloaded, or was killed during the call.
   * - `setup`: credentials, a certificate, credit or a migration are missing.
   * - `bad`: the payload is at fault.
   * - `address`: the payload names a dead host or port.
   */
  readonly truth: 'down' | 'busy' | 'blip' | 'setup' | 'bad' | 'address'
  readonly what: string
  readonly error: unknown
}

/** The payload of each call whose `what` ends with 'the payload says "timed out"'. */
export const PAYLOAD = { note: 'Login timed out' }

/** These clients report the reset of a malformed request as a 500, or as a lost connection. So only other successes can blame the message. */
export const HIDDEN_BAD = ['got: HTTP/2, stream reset: PROTOCOL_ERROR', 'octokit: HTTP/2, stream reset: PROTOCOL_ERROR']

const BUILT_IN = { Error, TypeError, SyntaxError, RangeError, AggregateError }

export const CORPUS: readonly Entry[] = readFileSync(new URL('errors.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line, (_, value) => (value?.$ ? revive(value) : value)))

/** `$` lists the classes of an object, from its own up to the built-in one. */
function revive({ $: classes, ...fields }): object {
  if (classes[0] === 'Headers') return new Headers(fields)
  if (classes[0] === 'Response') return new Response(null, fields)
  if (classes[0] === 'DOMException') return new DOMException(fields.message, fields.name)
  const Class = classes.reduceRight((Base, name) => BUILT_IN[name] ?? { [name]: class extends Base {} }[name], Error)
  return Object.assign(new Class(''), fields)
}
