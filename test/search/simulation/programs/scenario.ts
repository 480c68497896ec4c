/** A program, its workers, and all that happens to them. A seed draws the scenario, and fast-check shrinks it. */
import type { WorkflowOptions } from 'millrace/workflow'
import type { Random } from '../../../support/random.ts'
import { Scenarios, type Shape } from '../shrinking.ts'
import { type Block, drawProgram, statementsIn } from './program.ts'
import { type Call, drawCalls } from './second-starts.ts'

const INCIDENTS = ['stop', 'kill', 'kill', 'freeze', 'cut', 'lag', 'cancel'] as const

/**
 * A beat is an instant at which the code of the application runs. Incidents count beats, because a run spends most of its time in
 * waits, where an incident shows little. An incident meets the worker and the run of its beat.
 */
export interface Incident {
  readonly kind: (typeof INCIDENTS)[number] | 'deploy' | 'send' | 'post'
  /** The beats since the incident before, and then the time from the last beat. */
  readonly beats: number
  readonly delayMs?: number
  /** How long the worker is frozen, cut off or gone. */
  readonly ms?: number
  /** The name of the value. */
  readonly value?: string
}

interface Start {
  readonly key: string
  readonly priority: number
  readonly delayMs: number
}

export interface ProgramScenario {
  readonly program: Block
  readonly seed: number
  readonly isOrdered: boolean
  readonly latencyMs: number
  readonly graceMs: number
  readonly concurrency: number
  /** The option of all workers. Without it, each closure that needs the option has its own. */
  readonly afterAbort?: 'discard' | undefined
  /** The first version of each worker. A deploy raises it. */
  readonly workers: readonly number[]
  /** The operator retries a run so often, but only after the run has ended. */
  readonly runs: readonly {
    readonly retries: number
    readonly timeoutMs?: number | undefined
    readonly start?: Start
  }[]
  /** The limits of the workflow, if its runs take turns. */
  readonly turns?: Pick<WorkflowOptions, 'perKey' | 'rate' | 'limits' | 'whenWaiting'>
  /** The keys of child runs. With an empty one, a child inherits its key. */
  readonly childKeys?: readonly string[] | undefined
  /** All messages of the task have one key, with this `perKey.maxLength`. */
  readonly maxLength?: number | undefined
  /** Many runs have one key, and the last has another. */
  readonly isCrowd?: true
  /** The calls of `second-starts.ts`, and the time before which no worker sees them. */
  readonly calls?: readonly Call[] | undefined
  readonly remindersFromMs?: number
  /** The beats before the incidents begin to count. */
  readonly calmBeats: number
  readonly incidents: readonly Incident[]
}

function drawScenario(random: Random): ProgramScenario {
  const times = <T>(length: number, draw: () => T): T[] => Array.from({ length }, draw)
  const program = drawProgram(random)
  const statements = statementsIn(program)
  const hasChanges = statements.some(({ kind }) => kind === 'changed')
  const waits = statements.filter((each) => 'value' in each)
  const latencyMs = random.pick([1, 5, 20])
  const kinds: Incident['kind'][] = random.shuffled(INCIDENTS).slice(0, 1 + random.below(3))
  if (hasChanges) kinds.push('deploy', 'deploy')
  // With short gaps, each new worker meets a fault during its first replay.
  const gap = random.pick([1, 8, 8])
  const faults = times(random.below(8), (): Incident => {
    const ms = random.pick([0, 100, 1_500])
    return { kind: random.pick(kinds), beats: 1 + random.span(gap), delayMs: random.span(4 * latencyMs), ms }
  })
  const values = times(waits.length > 0 ? random.below(6) : 0, (): Incident => {
    const { kind, value } = random.pick(waits)
    return { kind: kind === 'waitFor' ? 'send' : 'post', value, beats: random.span(4), delayMs: random.span(1_500) }
  })
  return {
    program,
    seed: random.below(2 ** 30),
    isOrdered: random.chance(0.5),
    latencyMs,
    graceMs: random.pick([0, 2_000, 2_000]),
    concurrency: random.pick([1, 16, 16]),
    afterAbort: random.chance(0.2) ? 'discard' : undefined,
    workers: times(random.pick([1, 2]), () => (hasChanges ? random.pick([0, 0, 1]) : 0)),
    runs: times(random.pick([1, 1, 1, 2]), () => ({
      retries: random.pick([1, 2, 3]),
      timeoutMs: random.chance(0.15) ? 1 + random.below(3_000) : undefined,
    })),
    calmBeats: random.span(12),
    incidents: random.shuffled([...faults, ...values]),
  }
}

/** Adds limits, and more runs than they allow at once. */
function drawWithTurns(random: Random): ProgramScenario {
  const scenario = drawScenario(random)
  if (random.chance(0.05)) return drawCrowd(random, scenario)
  const runs = Array.from({ length: 3 + random.below(2) }, () => ({
    ...random.pick(scenario.runs),
    start: { key: random.pick(['x', 'x', 'y']), priority: random.pick([0, 0, 1]), delayMs: random.pick([0, 0, 300]) },
  }))
  const turns = {
    ...random.pick([
      { perKey: { concurrency: 1 } },
      { limits: { maxRunning: 1 } },
      { perKey: { concurrency: 1 }, limits: { maxRunning: 2 } },
    ]),
    ...(random.chance(0.2) && { rate: { limit: 2, perMs: 200 } }),
    whenWaiting: random.pick(['keep', 'free'] as const),
  }
  const { program } = scenario
  const child = { kind: 'child', place: 0, blocks: [program.slice(0, 1)] } as const
  return {
    ...scenario,
    program: random.chance(0.25) ? [child, ...program.slice(1)] : program,
    runs,
    turns,
    childKeys: [random.pick(['', 'x', 'y', 'z']), random.pick(['', 'y'])],
    maxLength: random.pick([undefined, undefined, 1, 2]),
    ...(random.chance(0.25) && { calls: drawCalls(random), remindersFromMs: random.pick([0, 0, 1_500]) }),
  }
}

/** The runs of one key wake together and work, while one run of another key begins, or wakes too. */
function drawCrowd(random: Random, scenario: ProgramScenario): ProgramScenario {
  const runOf = (key: string, delayMs: number) => ({ retries: 0, start: { key, priority: 0, delayMs } })
  const works = Array.from(
    { length: 1 + random.below(2) },
    (_, at) => ({ kind: 'do', place: at + 2, work: { ms: 900 } }) as const,
  )
  return {
    ...scenario,
    program: [{ kind: 'sleep', place: 1, ms: 2_000 }, ...works],
    concurrency: 1,
    runs: [
      ...Array.from({ length: 8 * scenario.workers.length }, () => runOf('x', 0)),
      runOf('y', 1_000 + random.below(3_000)),
    ],
    turns: {
      ...random.pick([{}, { perKey: { concurrency: 20 } }, { limits: { maxRunning: 20 } }]),
      whenWaiting: random.pick(['keep', 'free'] as const),
    },
    incidents: [],
    isCrowd: true,
  }
}

const SHAPE: Shape<ProgramScenario> = {
  optional: [
    'name',
    'ms',
    'delayMs',
    'timeoutMs',
    'fails',
    'atAbort',
    'undo',
    'isEarly',
    'isMessage',
    'isCaught',
    'hasTenant',
    'rounds',
    'afterAbort',
    'childKeys',
    'maxLength',
    'calls',
  ],
  counts: ['beats', 'calmBeats', 'retries'],
  innerOf: ({ blocks }: { readonly blocks?: Block[] }) => (blocks ? [blocks.flat()] : []),
  isValid: ({ workers }) => workers.length > 0,
}

export const PROGRAM_SCENARIOS = new Scenarios(drawScenario, SHAPE)
export const TURN_SCENARIOS = new Scenarios(drawWithTurns, SHAPE)
