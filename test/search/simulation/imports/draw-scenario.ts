/** Draws an import. Each mistake is rare enough that many imports have only one, so that one mistake does not excuse another. */
import type { Random } from '../../../support/random.ts'
import { Scenarios } from '../shrinking.ts'
import { EDITS, type Edit, type Shape } from './file.ts'
import type { ImportScenario, Reader, Shift, Split, Step } from './scenario.ts'

const JOBS = ['save', 'check', 'index']
const SHAPES: Shape[] = ['plain', 'plain', 'plain', 'date', 'NaN', 'buffer', 'instance']

export const IMPORT_SCENARIOS = new Scenarios(drawScenario, {
  optional: [
    ...['chunk', 'reusesChunk', 'checkpoints', 'ignoresCursor', 'endsEmpty', 'breaksAfter', 'changesInPlace'],
    ...['isNamed', 'isFlat', 'resumable', 'by', 'setAside', 'max', 'stage', 'batch', 'splices'],
    ...['deploy', 'edit', 'refusedCalls', 'outage', 'lastStepFails', 'end', 'isKill', 'drainMs', 'latencyMs'],
  ],
  counts: ['rows', 'atCall', 'atRow'],
  innerOf: () => [],
  isValid: ({ shifts, splits }: ImportScenario) =>
    shifts[0]?.deploy !== undefined &&
    shifts.every(({ deploy }) => deploy?.length !== 0) &&
    shifts.every(({ deploy = [] }) => deploy.every((job) => splits.some((split) => split.job === job))),
})

function drawScenario(random: Random): ImportScenario {
  const rows = 5 + random.below(56)
  const shape = random.pick<Shape>(random.chance(0.08) ? ['private', 'opaque'] : SHAPES)
  // Nobody could read an opaque row in the queue of bad rows.
  const canSetAside = shape !== 'opaque'
  const jobs = JOBS.slice(0, random.pick([1, 1, 2, 2, 2, 3]))
  const shifts = Array.from({ length: 1 + random.below(4) }, () => drawShift(random, jobs, rows))
  return {
    seed: random.below(2 ** 30),
    rows,
    badRows: Array.from({ length: random.pick([0, 0, 1, 2, 4]) }, () => random.below(rows)),
    shape,
    splits: jobs.map((job) => drawSplit(random, job, canSetAside)),
    shifts: [
      { ...shifts[0], deploy: random.chance(0.6) ? jobs : drawDeploy(random, jobs), edit: undefined },
      ...shifts.slice(1),
      { deploy: random.maybe(0.2, drawDeploy(random, jobs)), edit: random.maybe(0.3, drawEdit(random)) },
      { edit: { kind: random.pick(['delete the bad rows', 'correct the bad rows']), seed: 0 } },
    ],
    maxDeliveries: random.pick([3, 5, 5]),
    retryAfterMs: random.pick([10, 500, 20_000]),
    drainMs: random.maybe(0.5, 1_000),
    latencyMs: random.maybe(0.5, random.span(40)),
  }
}

function drawSplit(random: Random, job: string, canSetAside: boolean): Split {
  const reader = drawReader(random)
  const by = random.chance(0.02) ? 'NaN' : random.maybe(0.25, 'id')
  const setAside = { hasWhen: random.maybe(0.75, true), max: random.maybe(0.25, 1 + random.below(3)) }
  return {
    job,
    isNamed: random.maybe(0.3, true),
    isFlat: random.maybe(0.3, true),
    resumable: random.maybe(0.9, { by }),
    setAside: canSetAside ? random.maybe(0.8, setAside) : undefined,
    reader,
    stage: random.maybe(0.3, drawStep(random)),
    batch: random.maybe(0.5, { size: 2 + random.span(30), withinMs: random.pick([20, 2_000]) }),
    handler: { ...drawStep(random), splices: reader.chunk ? random.maybe(0.15, true) : undefined },
  }
}

function drawReader(random: Random): Reader {
  const chunk = random.maybe(0.2, 2 + random.below(4))
  const page = 1 + random.below(10)
  return {
    chunk,
    reusesChunk: chunk ? random.maybe(0.2, true) : undefined,
    checkpoints: random.maybe(0.6, {
      kind: random.pick(['offset', 'offset', 'keyset'] as const),
      page,
      ignoresCursor: random.maybe(0.1, true),
      endsEmpty: random.maybe(0.2, true),
    }),
    // A connection outlasts a page, so the reader can make progress.
    breaksAfter: random.maybe(0.25, page + 2 + random.below(6)),
  }
}

function drawStep(random: Random): Step {
  return { lanes: random.pick([1, 1, 2, 4]), changesInPlace: random.maybe(0.1, true) }
}

function drawShift(random: Random, jobs: readonly string[], rows: number): Shift {
  const drawCall = (): number => 1 + (random.chance(0.5) ? random.span(rows) : random.below(rows))
  return {
    deploy: random.maybe(0.5, drawDeploy(random, jobs)),
    edit: random.maybe(0.4, drawEdit(random)),
    refusedCalls: random.maybe(0.3, [drawCall(), drawCall()]),
    outage: random.maybe(0.15, { atCall: drawCall(), ms: random.pick([30, 3_000, 60_000]) }),
    lastStepFails: random.maybe(0.2, true),
    end: random.maybe(0.75, {
      atRow: 1 + random.below(rows * random.pick([1, 1, jobs.length])),
      isKill: random.maybe(0.3, true),
    }),
  }
}

function drawDeploy(random: Random, jobs: readonly string[]): string[] {
  if (jobs.length > 1 && random.chance(0.3)) return jobs.slice(1)
  return random.shuffled(jobs).slice(random.chance(0.5) ? 0 : random.below(jobs.length))
}

function drawEdit(random: Random): Edit {
  return { kind: random.pick(Object.keys(EDITS) as Edit['kind'][]), seed: random.below(2 ** 30) }
}
