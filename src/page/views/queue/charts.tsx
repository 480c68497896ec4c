/** The three charts of the queue view: the queue's depth, the age of its oldest message, and its rates. */

import type { QueueHistory } from '../../../http/dashboard/answers.ts'
import { Chart, type Scale } from '../../parts/chart.tsx'
import { count, duration, exactDuration, rate, shortCount } from '../../text/format.ts'
import { latestRate } from './rates.ts'

const ROUND_NUMBERS = Array.from({ length: 10 }, (_, power) => [1, 2, 5].map((digit) => digit * 10 ** power)).flat()
const ROUND_SECONDS = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600, 43_200]

const COUNTS: Scale = {
  format: (value) => (value < 100_000 ? count : shortCount)(value),
  formatTick: shortCount,
  increments: ROUND_NUMBERS,
}
const RATES: Scale = { format: rate, formatTick: shortCount, increments: [0.5, ...ROUND_NUMBERS], latest: latestRate }
const AGES: Scale = {
  format: duration,
  formatTick: exactDuration,
  increments: [...ROUND_SECONDS, ...ROUND_NUMBERS.map((days) => days * 86_400)].map((seconds) => seconds * 1000),
}

/** Renders the charts for the last hour, or since the server began to take samples. */
export function Charts({ series, routed }: Pick<QueueHistory, 'series' | 'routed'>) {
  const depth = [
    { title: 'Ready', look: 'ready', values: series.ready },
    { title: 'Delayed', look: 'delayed', values: series.delayed, isDashed: true },
    { title: routed ? 'Dead here' : 'Dead', look: 'dead', values: series.dead },
  ]
  const age = [{ title: 'Oldest ready message', look: 'ready', values: series.oldestMs }]
  const successes = series.finishes.map((finishes, index) => finishes && finishes - (series.deaths[index] ?? 0))
  const rates = [
    { title: 'Finishes', look: 'finishes', values: successes },
    { title: 'Arrivals', look: 'arrivals', values: series.arrivals },
    // Show new delayed messages separately. They count as arrivals only when due, so a queue of reminders would
    // otherwise look unused.
    { title: 'For later', look: 'delayed', values: series.deferrals, isDashed: true },
    ...(series.deaths.some(Boolean) ? [{ title: 'Deaths', look: 'dead', values: series.deaths }] : []),
  ]
  return (
    <div class="charts">
      <Chart title="Depth" at={series.at} lines={depth} scale={COUNTS} />
      <Chart title="Age" at={series.at} lines={age} scale={AGES} />
      <Chart key={rates.length} title="Rates" at={series.at} lines={rates} scale={RATES} />
    </div>
  )
}
