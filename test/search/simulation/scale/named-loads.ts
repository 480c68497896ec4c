/** One quick load for each known danger. All rules hold for each load, and some loads add bounds of their own. */
import { PROGRAMS, type ProgramName } from '../../workload/readme-programs.ts'
import { DAY, HOUR, MINUTE, SECOND } from '../units.ts'
import type { Load } from './load.ts'

/** A field with the name of a program has the changes for that program. `false` leaves the program out. */
type Named = Pick<Load, 'ms' | 'troubles'> & Partial<Load> & { [Program in ProgramName]?: Partial<Load> | false }

const USUAL = { workers: 1, tenants: 1_000, perSecond: 0.3 }

const LOADS: Record<string, Named> = {
  /** After two kills, a hanging message looks like one that crashes its worker. */
  kills: {
    ms: 12 * MINUTE,
    troubles: [{ of: 'tenants', how: 'hangs', tenants: 6, backlog: 6 }],
    kills: [5 * SECOND, 35 * SECOND],
    // Each of the six runs alone once.
    warmUpMs: 4 * MINUTE,
  },
  /** More keys hang than a claim can skip. */
  'full-keys': {
    ms: 6 * MINUTE,
    perSecond: 0,
    troubles: [{ of: 'tenants', how: 'hangs', tenants: 300, backlog: 600 }],
    atMost: { writes: 6_000 },
  },
  /** An endpoint does the work, and then answers 500. */
  effects: {
    ms: DAY + HOUR,
    perSecond: 0.002,
    reportEveryMs: 5 * MINUTE,
    troubles: [{ of: 'tenants', how: 500, tenants: 1, backlog: 1 }],
  },
  /** The messages of hanging tenants pile up from an empty queue. */
  'pile-up': {
    ms: HOUR,
    tenants: 100_000,
    perSecond: 0.2,
    troubles: [{ of: 'tenants', how: 'hangs', tenants: 2_000, perSecond: 0.2 }],
    atMost: { lanes: 30 },
    import: { troubles: [{ of: 'tenants', how: 'hangs', tenants: 2_000, perSecond: 0.02 }] },
  },
  /** Many tenants are gone for good. */
  gone: {
    ms: 12 * MINUTE,
    troubles: [{ of: 'tenants', how: 'refuses', tenants: 200, backlog: 400 }],
    warmUpMs: 2 * MINUTE,
    atMost: { failed: 2_000, writes: 5_000 },
    // The probe of a file calls for several rows.
    import: { troubles: [{ of: 'tenants', how: 'refuses', tenants: 50, backlog: 100 }], atMost: { writes: 2_500 } },
  },
  /** New workers have not seen which tenants hang. */
  deploy: {
    ms: 15 * MINUTE,
    troubles: [{ of: 'tenants', how: 'hangs', tenants: 150, backlog: 150 }],
    deploys: [10 * MINUTE],
    warmUpMs: 5 * MINUTE,
    import: { troubles: [{ of: 'tenants', how: 'hangs', tenants: 30, backlog: 30 }] },
  },
  tenfold: {
    ms: 30 * MINUTE,
    perSecond: 0.1,
    troubles: [{ of: 'tenants', how: 'refuses', tenants: 1, backlog: 20 }],
    isTenfoldToo: true,
  },
  'tenfold-500': {
    ms: 30 * MINUTE,
    perSecond: 0.1,
    troubles: [{ of: 'tenants', how: 500, tenants: 1, backlog: 20 }],
    isTenfoldToo: true,
  },
  /** One worker of four cannot resolve names. */
  'broken-worker': {
    ms: 2 * MINUTE,
    workers: 4,
    tenants: 20,
    backlog: 4_000,
    callMs: 3 * SECOND,
    troubles: [{ of: 'worker', how: 'unknown host' }],
    import: { backlog: 500 },
  },
  /** A gateway answers 502 for all tenants. */
  gateway: {
    ms: 3 * MINUTE,
    tenants: 100,
    backlog: 2_000,
    troubles: [{ of: 'all', how: 502 }],
    // The keys are still open, so the worker claims and delays 50 messages a second in its search for a good one.
    atMost: { failed: 1_000, writes: 6_000 },
  },
  /** An outage for all ends, and some messages are poison. */
  recovery: {
    ms: 21 * MINUTE,
    workers: 2,
    troubles: [
      { of: 'all', how: 503, fromMs: 4 * MINUTE, untilMs: 14 * MINUTE },
      { of: 'messages', how: 400, perSecond: 0.02 },
    ],
  },
  /** The service comes back, but too many calls at once topple it again. */
  herd: {
    ms: 15 * MINUTE,
    workers: 4,
    tenants: 20,
    perSecond: 0,
    backlog: 2_100,
    bears: 20,
    troubles: [{ of: 'all', how: 'refuses', untilMs: MINUTE }],
    atMost: { open: 0 },
    import: { backlog: 200, callMs: SECOND },
  },
  /** Login codes are worthless after five minutes. */
  ttl: {
    ms: 66 * MINUTE,
    perSecond: 1 / 30,
    ttlMs: 5 * MINUTE,
    troubles: [{ of: 'all', how: 'refuses', untilMs: HOUR }],
  },
  /** Hundreds of processes see one message fail, and its wait must still end. */
  'max-wait': {
    ms: 2 * HOUR,
    workers: 2,
    perSecond: 0.01,
    maxMs: HOUR,
    deploys: Array.from({ length: 239 }, (_, n) => (n + 1) * 30 * SECOND),
    troubles: [{ of: 'tenants', how: 'refuses', tenants: 1, backlog: 1 }],
  },
  /** In a queue without keys, the payloads of many messages name a dead host. */
  'dead-host': {
    ms: 15 * MINUTE,
    isKeyless: true,
    troubles: [{ of: 'messages', how: 'refuses', backlog: 1_000 }],
    warmUpMs: 10 * MINUTE,
    import: { setsAside: true, troubles: [{ of: 'messages', how: 'refuses', backlog: 200 }] },
  },
  /** One row of each of some files names a dead host, while other files of the same tenant succeed. */
  'dead-row': {
    ms: 15 * MINUTE,
    tenants: 1,
    perSecond: 0.1,
    setsAside: true,
    troubles: [{ of: 'messages', how: 'refuses', backlog: 3 }],
    warmUpMs: 5 * MINUTE,
    atMost: { queued: 2 },
    webhooks: false,
  },
}

/** The name of a program stands for all its loads, or limits the other names to that program. */
export const LOAD_NAMES = [...PROGRAMS, ...Object.keys(LOADS)]

export function loadsNamed(names: readonly string[], seed = 1): [name: string, Load][] {
  const chosen = <Name extends string>(all: readonly Name[]) =>
    all.some((name) => names.includes(name)) ? all.filter((name) => names.includes(name)) : all
  return chosen(Object.keys(LOADS)).flatMap((name) => {
    const { webhooks: _, import: __, ...load } = LOADS[name]
    return chosen(PROGRAMS)
      .filter((program) => LOADS[name][program] !== false)
      .map((program): [string, Load] => [
        `${name} ${program}`,
        { seed, program, ...USUAL, ...load, ...LOADS[name][program] },
      ])
  })
}
