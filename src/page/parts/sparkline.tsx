import { rate } from '../text/format.ts'

const WIDTH = 120
const HEIGHT = 24

/**
 * A small chart of a queue's arrival and finish rates, for the overview. It is plain SVG, because a hundred canvases
 * would be slow.
 */
export function Sparkline(rates: Record<'arrivals' | 'finishes', readonly number[]>) {
  const [arrivals, finishes] = [smoothed(rates.arrivals), smoothed(rates.finishes)]
  const top = Math.max(...arrivals, ...finishes)
  const label = `Arriving ${rate(arrivals.at(-1) ?? 0)}, leaving ${rate(finishes.at(-1) ?? 0)}`
  const area = `0,${HEIGHT} ${pointsOf(finishes, top)} ${WIDTH},${HEIGHT}`
  return (
    <svg class="sparkline" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" role="img">
      <title>{arrivals.length === 0 ? 'No rates yet' : label}</title>
      {top > 0 ? (
        <>
          <polygon class="finishes" points={area} />
          <polyline class="finishes" points={pointsOf(finishes, top)} />
          <polyline class="arrivals" points={pointsOf(arrivals, top)} />
        </>
      ) : (
        <polyline class="flat" points={`0,${HEIGHT / 2} ${WIDTH},${HEIGHT / 2}`} />
      )}
    </svg>
  )
}

function pointsOf(rates: readonly number[], top: number): string {
  const values = rates.length === 1 ? [...rates, ...rates] : rates
  const point = (value: number, index: number) =>
    `${((index / (values.length - 1)) * WIDTH).toFixed(1)},${(HEIGHT - (value / top) * (HEIGHT - 3)).toFixed(1)}`
  return values.map(point).join(' ')
}

/**
 * Returns a moving average over five samples, because a slow queue has a message in one sample and none in the next.
 */
function smoothed(rates: readonly number[]): number[] {
  return rates.map((_, index) => {
    const near = rates.slice(Math.max(0, index - 2), index + 3)
    return near.reduce((sum, each) => sum + each) / near.length
  })
}
