/** Draws a service whose lanes suffice for its traffic. A longer play has fewer workers and a lower rate, to stay cheap. */
import { Random } from '../../../support/random.ts'
import { LANES, PROGRAMS, ROWS, TIMEOUT_MS } from '../../workload/readme-programs.ts'
import { DAY, HOUR, MINUTE, SECOND } from '../units.ts'
import { capacityOf, type Load, mayHaveEffect, type Trouble } from './load.ts'

const MESSAGES = { webhooks: 1_500, import: 400 }
const REPORTS = 1_000
/** A tenant that refuses its calls gets probes all day. So in a long play, fewer such tenants share that traffic. */
const MAX_PROBED_MS = 2 * DAY
const DOWN_SHARE = 0.02
/** The first calls of new hanging messages take at most this share of the lanes. No worker can avoid these calls. */
const MAX_HANGING_SHARE = 0.05

type Base = Pick<Load, 'seed' | 'program'> & { readonly tenants: number }

export function drawLoad(seed: number): Load {
  const random = new Random(seed)
  const base = { seed, program: random.pick(PROGRAMS), tenants: random.pick([100, 1_000, 10_000, 100_000]) }
  return random.chance(0.7) ? drawService(base, random) : random.pick([drawDeepBacklog, drawBrokenWorker])(base, random)
}

function drawService(base: Base, random: Random): Load {
  const { program } = base
  const ms = random.pick([HOUR / 2, HOUR / 2, HOUR, 3 * HOUR, 8 * HOUR, DAY, DAY, 2 * DAY])
  const workers = Math.min(random.pick([1, 1, 2, 3, 3, 10, 50]), ms > 3 * HOUR ? 3 : Infinity)
  // Each message wakes all idle workers, so it costs more in a large fleet.
  const perSecond = (MESSAGES[program] * SECOND) / ms / (1 + workers / 20)
  const drawTime = () => SECOND * random.below((0.9 * ms) / SECOND)
  const symptoms = random.shuffled(['refuses', 'hangs', 'hangs', 500, 429] as const).slice(0, 1 + random.below(2))
  // A busier service would take too long to play. So some plays raise only the traffic of the tenants that are down.
  const downPerSecond = Math.min(
    DOWN_SHARE * perSecond * random.pick([1, 3, 5]),
    (MAX_HANGING_SHARE * workers * LANES[program] * SECOND) / (ROWS[program] * TIMEOUT_MS),
  )
  const maxProbedTenants = Math.ceil(MAX_PROBED_MS / ms / ROWS[program])
  const troubles = symptoms.map((how): Trouble => {
    const [fromMs, untilMs] = [drawTime(), drawTime()].sort((one, other) => one - other)
    const traffic = {
      tenants: Math.min(
        (DOWN_SHARE * base.tenants) / symptoms.length,
        mayHaveEffect(how) ? Infinity : maxProbedTenants,
      ),
      perSecond: rounded(downPerSecond / symptoms.length),
    }
    return { of: 'tenants', how, ...traffic, ...random.maybe(0.3, { fromMs, untilMs }) }
  })
  if (random.chance(0.3)) troubles.push({ of: 'messages', how: 400, perSecond: rounded(perSecond / 100) })
  if (random.chance(0.3)) {
    const fromMs = drawTime() / 2
    const untilMs = fromMs + MINUTE + SECOND * random.below(Math.min(ms / 8, 10 * MINUTE) / SECOND)
    troubles.unshift({ of: 'all', how: random.pick(['refuses', 'hangs', 502, 503] as const), fromMs, untilMs })
  }
  const [deploys, kills] = [random.below(5), random.pick([0, 0, 1, 3])].map((length) =>
    Array.from({ length }, drawTime),
  )
  const reportEveryMs = Math.max(5 * SECOND, (workers * ms) / REPORTS)
  return {
    ...base,
    ms,
    workers,
    perSecond: rounded(perSecond),
    troubles,
    deploys,
    kills,
    afterDeploy: 15,
    reportEveryMs,
  }
}

function drawDeepBacklog(base: Base, random: Random): Load {
  const tenants = 1 + random.below(3)
  const how = random.pick(['refuses', 'hangs', 500, 503, 429] as const)
  return {
    ...base,
    ms: HOUR,
    workers: 1 + random.below(3),
    perSecond: 0.05,
    troubles: [{ of: 'tenants', how, tenants, backlog: tenants * (20 + random.below(40)) }],
    deploys: [MINUTE * (10 + random.below(40))],
    warmUpMs: 2 * MINUTE,
    isTenfoldToo: true,
  }
}

/** The backlog outlasts the play, so the fleet works at its full rate. */
function drawBrokenWorker(base: Base, random: Random): Load {
  const fleet = { ...base, ms: 2 * MINUTE, workers: 2 + random.below(5), callMs: 6 * SECOND }
  const how = random.pick(['unknown host', 'refuses', 'hangs'] as const)
  return {
    ...fleet,
    backlog: Math.ceil((capacityOf(fleet) * fleet.ms) / SECOND),
    troubles: [{ of: 'worker', how, fromMs: random.pick([0, 20 * SECOND]) }],
  }
}

function rounded(rate: number): number {
  return Number(rate.toPrecision(2))
}
