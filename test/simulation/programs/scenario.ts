/** A program, its workers, and all that happens to them. A seed draws the scenario, and fast-check shrinks it. */
import type { WorkflowOptions } from 'millrace/workflow'
import type { Random } from '../../workload/random.js'
import { Scenarios, type Shape } from '../shrinking.js'
import { type Block, drawProgram, statementsIn } from './program.js'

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
  return { ...scenario, runs, turns }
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
  ],
  counts: ['beats', 'calmBeats', 'retries'],
  innerOf: ({ blocks }: { readonly blocks?: Block[] }) => (blocks ? [blocks.flat()] : []),
  isValid: ({ workers }) => workers.length > 0,
}

export const PROGRAM_SCENARIOS = new Scenarios(drawScenario, SHAPE)
export const TURN_SCENARIOS = new Scenarios(drawWithTurns, SHAPE)
