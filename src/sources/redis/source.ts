/**
 * Puts the text of the script together from the files in `lua/`. The build replaces this module by one with the
 * finished text, so that the published package reads no files and can be bundled.
 */
import { readFileSync } from 'node:fs'
import { ERRORS_KEPT } from '../../contract/driver.js'
import { REQUEST } from '../../contract/names.js'
import { DEFAULT_SETTINGS } from '../../contract/settings.js'
import { SUFFIXES, VERSION } from './keys.js'

/** The numbers of a queue in the order in which they are stored, with their values in a new queue. */
const NUMBERS = {
  /** 0 until the queue has settings. */
  VERSION: 0,
  ...{ ENQUEUED: 0, ACKED: 0, BYTES: 0, FENCE: 0 },
  /** The last arrival. */
  LATEST: 0,
  /** When the next lease, delay or time to live ends. */
  NEXT_AT: Number.MAX_SAFE_INTEGER,
  /** How many more outcomes the queue may keep. */
  ROOM: DEFAULT_SETTINGS.retention.maxOutcomes,
  LARGEST: DEFAULT_SETTINGS.limits.maxPayloadBytes,
  /** The longest lease that a consumer has requested. */
  LEASE: 0,
  /** 1 when a consumer has seen the queue empty since the last hint. */
  SEEN_EMPTY: 0,
  /** The features that few queues use, as bits. */
  RARE: 0,
  TIDY_AT: 0,
}

/**
 * The fields of a queue in the script: its keys in the order of `keysOf`, the changes of this call, its numbers.
 *
 * `WAKE` is `true` when a message became ready, and `'all'` when consumers need a hint although none has seen the queue empty.
 */
const FIELDS = [
  ...['QUEUE', 'RECORDS', 'READY', 'CLAIMS', 'ENDS', 'DELAYED', 'EXPIRING', 'LETTERS', 'NOTES', 'ARRIVALS'],
  ...['WAKE', 'DUE', 'STORED', ...Object.keys(NUMBERS)],
]

/** The values that replace the words in capitals. */
const WORDS: Readonly<Record<string, string | number>> = {
  ...Object.fromEntries(FIELDS.map((name, index) => [name, index + 1])),
  NEW_QUEUE: Object.values(NUMBERS).join(', '),
  DEFAULTS: JSON.stringify(DEFAULT_SETTINGS),
  FORMAT: VERSION,
  /** The body of `keys_of` in `transient.lua`. */
  KEYS_OF_PREFIX: SUFFIXES.map((suffix) => `prefix .. ':${suffix}'`).join(', '),
  REQUEST,
  /** Each process that waits on a queue gets all its hints. So they carry only short results. */
  LONGEST_HINTED: 1_024,
  STATE: `<B${'d'.repeat(FIELDS.length - FIELDS.indexOf('ENQUEUED'))}`,
  /**
   * The start of a stored message. In this order:
   * - its kind, and whether it becomes a dead letter when it expires
   * - its priority, its attempt, and how many of its claims have ended
   * - the time of its enqueue, and the size of its headers
   * - the lengths of two texts: key and headers, which only clients read, and the fields that few messages have
   *
   * These two texts follow, then the payload, then the arrival. The script appends them, because Lua packs long texts
   * slowly.
   */
  MESSAGE: '<BBHI4I4dI4I4I4',
  /** An outcome: its kind, whether it has a result or a reason, and the time of the end. Then comes that text. */
  OUTCOME: '<BBd',
  KEPT: '<ddd',
  KEPT_SIZE: 24,
  /** The stored reply to a claim: the time until more is due, the first fence, the end of the leases, their number, the missed messages. */
  CLAIMED: '<ddddd',
  /** The kinds of records. From `DONE` on they are outcomes. From `CANCELLED` on their ids are free. */
  ...{ LIVE: 0, DEAD: 1, DONE: 2, ELSEWHERE: 3, CANCELLED: 4, EXPIRED: 5 },
  /** The bits of `RARE`. */
  ...{ NOTED: 1, BOUND: 2, AGED: 4, TIMED: 8, PAUSED: 16, IDLE: 32, EPHEMERAL: 64, GROUP: 128, TOPIC: 256 },
  /** The highest bits, so that one comparison tests them. `LINED`: the keys have lines. `GATED`: the queue has a limit. */
  ...{ GATED: 512, LINED: 1024 },
  /** The end of the queue's rest, the last turn of a key, the ready messages in closed lines, and the lines in `opening`. */
  GATE: '<dddd',
  /** A line: its turn, its ready, claimed and waiting messages, whether it is paused, its rest, and when it opens. */
  LINE: '<ddddBdd',
  /** Greater than any turn. A priority times this, plus a turn, is an exact number. */
  LONGEST_TURN: 2 ** 37,
  /** The smallest difference between two arrivals, in milliseconds. */
  ARRIVAL_STEP: 1 / 4096,
  FOREVER: Number.MAX_SAFE_INTEGER,
  /** Greater than the place of any message that ages. */
  STRICT: 2 ** 52,
  /** The most messages that one step moves, and the most arguments that Lua passes to a command. */
  STEP: 1_000,
  /** A change of the ageing moves at most this many ready messages. It blocks the server for 0.2 s. */
  MOST_PLACED: 20_000,
  ANSWERS_KEPT: 7_200_000,
  MONTH: 30 * 24 * 3_600_000,
  /** Redis accepts no expiry that is much longer. */
  LONGEST_EXPIRY: 1e13,
  ERRORS_KEPT,
  PAGE_BYTES: 8 * 1024 * 1024,
}

/** The files with the functions that few calls need. A call creates them only if it uses one. */
const RARE_FILES = ['messages', 'format', 'moves', 'arrivals', 'settling', 'transient', 'administration']
/** The same for queues with limits on claims. */
const LIMIT_FILES = ['gate', 'lines', 'limits']

function textOf(file: string): string {
  return readFileSync(new URL(`./lua/${file}.lua`, import.meta.url), 'utf8')
}

/**
 * Lua creates each function anew in each call of the script. So `life()` makes the table of the rare functions, the rules of a
 * message's life, only when a step needs one. Inside their files, `life` is that table.
 */
const SHARED = `local life, enqueue
${textOf('head')}
local session, own, storedAnswers = A[1], open(KEYS, 1, A[1])
local queues, made
function life()
if made then return made end
local life = {}
queues = { [own[QUEUE]] = own }
${RARE_FILES.map(textOf).join('\n')}
local limits
function life.limits()
if limits then return limits end
limits = {}
${LIMIT_FILES.map(textOf).join('\n')}
return limits
end
made = life
return life
end`

/** A script whose `main` part can use the rules of a message's life. @internal */
export function scriptWith(main: string): string {
  return `${SHARED}\n${main}`.replace(/\b[A-Z]\w+\b/g, (word) => `${WORDS[word] ?? word}`)
}

export const SOURCE = scriptWith(`${textOf('plain')}\n${textOf('run')}`)
