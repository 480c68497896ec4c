/**
 * Stores the counters of one queue over time, for the diagnosis and the dashboard's charts. It keeps the latest samples
 * in full, and one point per ten seconds for the last hour.
 *
 * The points are in a ring buffer of typed arrays, which takes a constant 16 kB per queue.
 */
import type { Sample } from '../../../diagnosis/evidence.ts'
import { deathsBetween, trafficBetween } from '../../../diagnosis/trend.ts'
import type { QueueHistory } from '../answers.ts'

const HOUR_MS = 3_600_000
const POINT_MS = 10_000
const MAX_POINTS = HOUR_MS / POINT_MS + 1
const MAX_SAMPLES = 30
/** The minimum interval for computing a rate. A shorter one would give 0 or a spike. */
const MIN_GAP_MS = 1_000
/**
 * Samples further apart than this leave a gap in the charts. It is long enough for one Prometheus scrape per minute.
 */
const MAX_GAP_MS = 75_000

const COLUMNS = [
  'ready',
  'delayed',
  'claimed',
  'dead',
  'oldestMs',
  'arrivals',
  'finishes',
  'deferrals',
  'deaths',
] as const
const ARRIVALS = COLUMNS.indexOf('arrivals')

interface Point {
  readonly at: number
  /** The values, in the order of `COLUMNS`. The first point after a gap has `NaN` for its rates. */
  readonly values: ArrayLike<number>
}

export class History {
  #samples: Sample[] = []
  readonly #instants = new Float64Array(MAX_POINTS)
  readonly #values = new Float32Array(MAX_POINTS * COLUMNS.length)
  #pointsAdded = 0
  #lastPoint: Sample | undefined

  /** The last samples since the last gap, oldest first. */
  get samples(): readonly Sample[] {
    return this.#samples
  }

  add(sample: Sample): void {
    const stepMs = sample.at - (this.#samples.at(-1)?.at ?? sample.at)
    if (stepMs < 0 || stepMs > MAX_GAP_MS) this.addGap()
    // Discard all points if the system clock has been set back.
    if (sample.at < this.#lastInstant) this.#pointsAdded = 0
    const samples = this.#samples
    // Replace the last sample if it came too soon after the one before. Each change through the dashboard adds a
    // sample, and a burst of those must not evict the samples that the trend needs.
    if ((samples.at(-1)?.at ?? 0) - (samples.at(-2)?.at ?? -Infinity) < MIN_GAP_MS) samples.pop()
    if (samples.push(sample) > MAX_SAMPLES) samples.shift()
    if (sample.at - (this.#lastPoint?.at ?? -Infinity) >= POINT_MS) this.#addPoint(sample)
  }

  /** Marks a gap, so that no rate and no chart line connects the next sample to earlier ones. */
  addGap(): void {
    this.#samples = []
    this.#lastPoint = undefined
  }

  /** Returns the arrival and finish rates between the recent samples, for the overview's sparklines. */
  rates(): { arrivals: number[]; finishes: number[] } {
    const rates = this.#samples.flatMap((sample) => {
      const before = this.#sampleBefore(sample)
      return before ? [ratesBetween(before, sample)] : []
    })
    return { arrivals: rates.map(([rate]) => rounded(rate)), finishes: rates.map(([, rate]) => rounded(rate)) }
  }

  /**
   * Returns the chart data for the last hour. The most recent part includes every sample, so that a chart updates at
   * each poll.
   */
  series(): QueueHistory['series'] {
    const [first, ...others] = this.#samples
    const from = (this.#samples.at(-1)?.at ?? 0) - HOUR_MS
    const coarse = this.#points().filter(({ at }) => at >= from && at <= (first?.at ?? Infinity))
    const fine = others.map((sample) => ({ at: sample.at, values: valuesOf(sample, this.#sampleBefore(sample)) }))
    const points = [...withGaps(coarse), ...fine]
    const columnAt = (column: number) =>
      points.map(({ values }) => values[column] ?? NaN).map((value) => (Number.isNaN(value) ? null : rounded(value)))
    const columns = Object.fromEntries(COLUMNS.map((name, column) => [name, columnAt(column)]))
    return { at: points.map(({ at }) => at), ...(columns as Record<(typeof COLUMNS)[number], (number | null)[]>) }
  }

  get #lastInstant(): number {
    return this.#instants[(this.#pointsAdded - 1) % MAX_POINTS] ?? -Infinity
  }

  #sampleBefore(sample: Sample): Sample | undefined {
    return this.#samples.findLast(({ at }) => sample.at - at >= MIN_GAP_MS)
  }

  #addPoint(sample: Sample): void {
    const position = this.#pointsAdded % MAX_POINTS
    this.#instants[position] = sample.at
    this.#values.set(valuesOf(sample, this.#lastPoint), position * COLUMNS.length)
    this.#pointsAdded += 1
    this.#lastPoint = sample
  }

  /** Returns the points of the ring buffer, oldest first. */
  #points(): Point[] {
    const length = Math.min(this.#pointsAdded, MAX_POINTS)
    return Array.from({ length }, (_, index) => {
      const position = (this.#pointsAdded - length + index) % MAX_POINTS
      const values = this.#values.subarray(position * COLUMNS.length, (position + 1) * COLUMNS.length)
      return { at: this.#instants[position] as number, values }
    })
  }
}

function valuesOf(sample: Sample, before: Sample | undefined): number[] {
  const { ready, delayed, claimed, dead, oldestReadyAgeMs } = sample.stats
  const rates = before ? ratesBetween(before, sample) : [NaN, NaN, NaN, NaN]
  return [ready, delayed, claimed, dead, Math.round(oldestReadyAgeMs), ...rates]
}

function ratesBetween(
  from: Sample,
  to: Sample,
): [arrivals: number, finishes: number, deferrals: number, deaths: number] {
  const { arrived, finished } = trafficBetween(from.stats, to.stats)
  const seconds = (to.at - from.at) / 1_000
  const deferred = Math.max(0, to.stats.enqueuedTotal - from.stats.enqueuedTotal - arrived)
  const died = Math.max(0, deathsBetween(from.stats, to.stats))
  return [arrived / seconds, finished / seconds, deferred / seconds, died / seconds]
}

/** Inserts an empty point into each gap, so that the chart breaks its line there. */
function withGaps(points: readonly Point[]): Point[] {
  return points.flatMap((point, index) => {
    const before = points[index - 1]
    if (!before || !Number.isNaN(point.values[ARRIVALS])) return point
    return [{ at: Math.floor((before.at + point.at) / 2), values: [] }, point]
  })
}

/** Rounds to two decimals, to keep the response small. */
function rounded(value: number): number {
  return Math.round(value * 100) / 100
}
