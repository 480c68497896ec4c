/** Draws an ordinary service. The weights are guesses of how common each kind and each trouble is. */
import { Random } from '../../../support/random.ts'
import { HOUR, MINUTE, SECOND } from '../units.ts'
import { QUOTA_MS, type Run, type Service, type Trouble } from './service.ts'

const KINDS = {
  /** One step calls one API. */
  jobs: 40,
  /** Each tenant has its own endpoint. */
  webhooks: 19,
  /** One queue has several kinds of jobs, and one kind needs the troubled API. */
  mixed: 18,
  /** Two steps, of which one is troubled. */
  pipeline: 8,
  import: 5,
  /** A job takes minutes. */
  long: 5,
  /** A source with `until: 'empty'` runs every five minutes. */
  cron: 5,
}
const SHARE_WITH_KEYS = { jobs: 0.4, webhooks: 0.75, mixed: 0.33, pipeline: 0.5, import: 1, long: 0.5, cron: 0.5 }
const TROUBLES = {
  none: 10,
  random: 18,
  blips: 14,
  minutes: 16,
  hour: 6,
  flapping: 6,
  'bad run': 10,
  'dead tenants': 10,
  overload: 5,
  quota: 5,
}
const ERRORS = { refuses: 25, 503: 25, 500: 15, 502: 15, hangs: 20 }
const TRAFFIC = { quiet: 30, moderate: 35, busy: 25, bursts: 10 }
/** The steady traffic of a play has at most this many messages, or rows. */
const MAX_CALLS = 700

class Dice extends Random {
  /** Each order of magnitude is equally likely. */
  between(low: number, high: number): number {
    return Number((low * (high / low) ** this.next()).toPrecision(3))
  }

  whole(low: number, high: number): number {
    return Math.round(this.between(low, high))
  }

  weighted<Choice extends string | number>(weights: Record<Choice, number>): Choice {
    const name = this.pick(Object.entries<number>(weights).flatMap(([each, weight]) => Array(weight).fill(each)))
    return Number.isNaN(Number(name)) ? name : (Number(name) as Choice)
  }
}

export function drawService(seed: number): Service {
  const dice = new Dice(seed)
  const [kind, name, traffic] = [dice.weighted(KINDS), dice.weighted(TROUBLES), dice.weighted(TRAFFIC)]
  // A slow service needs a longer play to meet its trouble.
  const stretch = kind === 'long' ? 10 : kind === 'cron' || traffic === 'quiet' ? 5 : 1
  const trouble = drawTrouble(dice, name, kind, stretch)
  const ms = trouble.untilMs + stretch * MINUTE
  const program = drawProgram(dice, kind)
  const service = {
    seed,
    kind,
    ...program,
    ...drawPace(dice, traffic, { ...program, kind, ms }),
    burstMs: traffic === 'bursts' ? stretch * dice.whole(MINUTE, 3 * MINUTE) : undefined,
    noise: name !== 'none' && dice.chance(0.3) ? 0.01 : 0,
    trouble,
    run: drawRun(dice, name, kind),
    deployMs: dice.maybe(kind === 'cron' ? 0 : 0.25, Math.round(ms * (0.2 + 0.7 * dice.next()))),
    ms,
  }
  return { ...service, trouble: { ...trouble, ...drawLimit(dice, service) } }
}

function drawProgram(dice: Dice, kind: keyof typeof KINDS) {
  const [isLong, hasKeys] = [kind === 'long', dice.chance(SHARE_WITH_KEYS[kind])]
  const callMs = isLong ? dice.whole(MINUTE, 5 * MINUTE) : dice.whole(100, 2_000)
  const lanes = hasKeys ? { 4: 15, 8: 35, 16: 25, 32: 25 } : { 1: 10, 4: 25, 8: 35, 16: 20, 32: 10 }
  return {
    program: kind === 'pipeline' || kind === 'import' || kind === 'cron' ? kind : ('job' as const),
    hasKeys,
    tenants: dice.whole(10, 1_000),
    workers: kind === 'cron' ? 1 : dice.weighted({ 1: 40, 2: 30, 3: 15, 5: 15 }),
    lanes: dice.weighted<number>(isLong ? { 1: 20, 2: 30, 4: 30, 8: 20 } : lanes),
    latencyMs: dice.weighted({ 0: 20, 2: 50, 10: 20, 50: 10 }),
    callMs,
    errorMs: dice.weighted({ 50: 60, 500: 25, 3000: 15 }),
    timeoutMs: isLong ? 3 * callMs : SECOND * dice.weighted({ 10: 70, 30: 30 }),
    rows: kind === 'import' ? dice.whole(10, 60) : 1,
    shareOfJobs: kind === 'mixed' ? dice.between(0.1, 0.6) : 1,
    shareOfTenants: kind === 'webhooks' ? dice.weighted({ 0.05: 35, 0.3: 35, 1: 30 }) : 1,
  }
}

function drawPace(
  dice: Dice,
  traffic: keyof typeof TRAFFIC,
  service: ReturnType<typeof drawProgram> & Pick<Service, 'kind' | 'ms'>,
): Pick<Service, 'perSecond' | 'callMs' | 'lanes'> {
  const { kind, ms, workers, lanes, rows, callMs, timeoutMs } = service
  const [low, high] = { quiet: [0.2, 0.2], moderate: [0.05, 0.25], busy: [0.4, 0.7], bursts: [0.1, 0.3] }[traffic]
  const busyMs = dice.between(low, high) * workers * lanes * SECOND
  const most = traffic === 'quiet' ? rows / dice.between(5, 60) : Infinity
  const calls = Math.min(busyMs / callMs, most, (MAX_CALLS * SECOND) / ms)
  const perSecond = Number((calls / rows).toPrecision(3))
  if (traffic !== 'busy') return { perSecond, callMs, lanes }
  // `MAX_CALLS` may leave a busy service idle, so its calls get longer and its lanes fewer.
  const longerMs = kind === 'long' ? callMs : Math.round(Math.min(timeoutMs / 2.5, busyMs / calls))
  const needed = Math.round((lanes * calls * longerMs) / busyMs)
  return { perSecond, callMs: longerMs, lanes: Math.min(lanes, Math.max(4, needed)) }
}

function drawTrouble(dice: Dice, name: keyof typeof TROUBLES, kind: string, stretch: number): Trouble {
  const [fromMs, ms] = [stretch * dice.whole(40 * SECOND, 80 * SECOND), stretch * 3 * MINUTE]
  const target = (kind === 'import' || kind === 'pipeline') && dice.chance(0.4) ? 'database' : 'api'
  const usual: Trouble = { name, target, how: dice.weighted(ERRORS), fromMs, untilMs: fromMs + ms }
  const down = (downMs: number, everyMs = downMs, forMs = downMs): Trouble => ({
    ...usual,
    outages: { downMs: Math.round(downMs), everyMs },
    untilMs: fromMs + forMs,
  })
  switch (name) {
    case 'random':
      return { ...usual, chance: dice.between(0.01, 0.2), how: dice.weighted({ 500: 50, 503: 15, hangs: 35 }) }
    case 'blips':
      return down(dice.whole(2 * SECOND, 20 * SECOND), ms / 2, ms)
    case 'minutes':
      return down(dice.whole(MINUTE, 15 * MINUTE))
    case 'hour':
      return down(HOUR)
    case 'flapping': {
      const everyMs = dice.whole(15 * SECOND, 90 * SECOND)
      return down(everyMs * dice.between(0.25, 0.6), everyMs, 2 * ms)
    }
    case 'bad run':
      return { ...usual, how: dice.weighted({ 400: 50, 500: 40, hangs: 10 }) }
    case 'dead tenants': {
      const how = kind === 'webhooks' ? usual.how : dice.weighted({ 400: 30, 500: 50, hangs: 20 })
      return { ...usual, how, deadShare: dice.between(0.02, 0.1), untilMs: fromMs + 4 * ms }
    }
    default:
      return usual
  }
}

/** A limit of the target lies near the traffic that the target gets. */
function drawLimit(
  dice: Dice,
  { trouble, perSecond, rows, shareOfJobs, shareOfTenants, callMs }: Service,
): Partial<Trouble> {
  const callsIn = (ms: number) =>
    Math.ceil((ms / SECOND) * perSecond * rows * shareOfJobs * shareOfTenants * dice.between(0.5, 1.2))
  if (trouble.name === 'overload') return { capacity: callsIn(callMs), how: dice.pick([503, 'slows'] as const) }
  if (trouble.name === 'quota') return { quota: callsIn(QUOTA_MS), how: dice.weighted({ 429: 60, 'plain 429': 40 }) }
  return {}
}

/** Half of the mixed queues send a newsletter, unless their API has a limit that only fits their steady traffic. */
function drawRun(dice: Dice, trouble: keyof typeof TROUBLES, kind: string): Run | undefined {
  const isOfOneTenant = dice.chance(0.5)
  const most = kind === 'long' || kind === 'import' ? 20 : 300
  if (trouble === 'bad run') return { length: dice.whole(5, most), isOfOneTenant, isBad: true }
  if (kind !== 'mixed' || trouble === 'overload' || trouble === 'quota') return undefined
  return dice.maybe(0.5, { length: dice.whole(50, 500), isOfOneTenant, isBad: false })
}
