/** The promises of `waitForStoreMs` about each message. They hold in a play without an outage too, and then without any slack. */
import type { Played } from './play.ts'
import type { Outage, Program } from './programs.ts'

const MAX_LATE_MS = 10_000

export interface Scene {
  readonly program: Program
  readonly outage: Outage | undefined
  readonly played: readonly Played[]
  /** The play of the same program without an outage. */
  readonly calm: readonly Played[]
}

type Message = Extract<Played, { verb: 'enqueue' }>
type Breach = (message: Message, scene: Scene) => boolean

const dueAtOf = ({ at, options }: Message) => at + (options.delayMs ?? 0)
const expiryOf = (message: Message) => dueAtOf(message) + (message.options.ttlMs ?? Number.POSITIVE_INFINITY)
const slackOf = ({ outage }: Scene) => (outage ? MAX_LATE_MS : 0)
const covers = ({ options }: Played, message: Message) => [undefined, message.options.key].includes(options.key)
const callsAfter = ({ index }: Played, { played }: Scene) => played.slice(index + 1)

/**
 * Whether the outage has kept a message from its store. A message that the store has got before the outage, or in spite
 * of it, does not wait for the calls behind it.
 */
function hasWaited({ at }: Message, { outage }: Scene): boolean {
  return outage?.kind.endsWith('request') === true && at >= outage.beginsAt && at < outage.endsAt
}

/** Whether a later call takes a message away, if that message is still delayed. */
function removes(call: Played, message: Message): boolean {
  if (call.verb === 'purge') return call.options.state !== 'ready' && covers(call, message)
  const hasItsId = message.options.id !== undefined && call.options.id === message.options.id
  return hasItsId && (call.verb === 'cancel' || call.status === 'replaced')
}

/** The first `resume` that lifts a pause. */
function resumeOf(pause: Played, scene: Scene, mustSucceed: boolean): Played | undefined {
  const lifts = ({ verb, options }: Played) => verb === 'resume' && options.key === pause.options.key
  return callsAfter(pause, scene).find((call) => lifts(call) && !(mustSucceed && call.hasFailed))
}

function pausesOf(message: Message, { played }: Scene): Played[] {
  return played.filter((call) => call.verb === 'pause' && covers(call, message))
}

/** The instant from which the worker is there, and no pause that has begun `before` can hold the message back. */
function freeAtOf(message: Message, scene: Scene, before = Number.POSITIVE_INFINITY): number {
  const pauses = pausesOf(message, scene).filter(({ at }) => at <= before)
  const ends = pauses.map((pause) => resumeOf(pause, scene, true)?.endedAt ?? scene.program.resumesAt)
  return Math.max(scene.program.workerStartsAt, ...ends)
}

const BREACHES: Record<string, Breach> = {
  'runs early': (message) => message.runs.some(({ at }) => at < dueAtOf(message)),

  'runs late': (message, scene) =>
    message.runs.some(({ at }) => {
      const latest = Math.max(dueAtOf(message), scene.outage?.endsAt ?? 0) + slackOf(scene)
      return at > Math.max(latest, freeAtOf(message, scene, at))
    }),

  'runs after it has expired': (message, scene) =>
    message.runs.some(({ at }) => at > expiryOf(message) + slackOf(scene)),

  'runs twice': ({ runs }) => runs.length > 1,

  'is lost, or expires early': (message, scene) => {
    const mayRemove = (call: Played) => removes(call, message) || (call.verb === 'purge' && covers(call, message))
    if (message.status === 'duplicate' || callsAfter(message, scene).some(mayRemove)) return false
    return message.runs.length === 0 && expiryOf(message) > Math.max(message.endedAt, freeAtOf(message, scene))
  },

  'is delayed, and passes a ready message of its key': (message, scene) => {
    const { key, delayMs } = message.options
    if (!key || !delayMs || !hasWaited(message, scene)) return false
    const isReady = ({ verb, options }: Played) => verb === 'enqueue' && options.key === key && !options.delayMs
    const runsFirst = (played: readonly Played[], first: Played, second: Played) =>
      played[first.index].runs[0]?.nth < played[second.index].runs[0]?.nth
    return scene.played
      .filter(isReady)
      .some((ready) => runsFirst(scene.calm, ready, message) && runsFirst(scene.played, message, ready))
  },

  'runs although a call has taken it away during its delay': (message, scene) =>
    message.runs.length > 0 && callsDuringDelay(message, scene).some((call) => removes(call, message)),

  'runs although a call has paused it during its delay': (message, scene) =>
    callsDuringDelay(message, scene)
      .filter((call) => pausesOf(message, scene).includes(call))
      .some((pause) =>
        message.runs.some(({ at }) => at < (resumeOf(pause, scene, false)?.at ?? scene.program.resumesAt)),
      ),
}

/** The calls that must find a message still delayed. */
function callsDuringDelay(message: Message, scene: Scene): Played[] {
  if (scene.outage && !hasWaited(message, scene)) return []
  return callsAfter(message, scene).filter(({ at, hasFailed }) => !hasFailed && at < dueAtOf(message))
}

export function breachesIn(scene: Scene): string[] {
  const messages = scene.played.filter((call) => call.verb === 'enqueue')
  return Object.entries(BREACHES).flatMap(([text, isBreach]) =>
    messages.filter((message) => isBreach(message, scene)).map(({ index }) => `message ${index} ${text}`),
  )
}
