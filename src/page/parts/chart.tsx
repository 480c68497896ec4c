/**
 * The time-series chart of the queue view, drawn by uPlot on a canvas. The legend is rendered as HTML, so that it is
 * real text, and the chart reads the theme's colours from it.
 */
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import UPlot from 'uplot'
import { isDark } from '../state/theme.ts'
import { timeOfDay } from '../text/format.ts'
import { Card } from './layout.tsx'

const HEIGHT = 148
/** The minimum time range of the x axis. */
const MIN_SPAN_MS = 60_000
const TIME_INCREMENTS = [15, 30, 60, 120, 300, 600, 900, 1800].map((seconds) => seconds * 1000)

export interface Line {
  readonly title: string
  /** The CSS class that sets the line's colour. */
  readonly look: string
  readonly values: readonly (number | null)[]
  readonly isDashed?: boolean
}

export interface Scale {
  readonly format: (value: number) => string
  readonly formatTick: (value: number) => string
  /** The allowed distances between ticks on the y axis. The first is also the axis's minimum range. */
  readonly increments: readonly number[]
  /** Computes the legend's value while the pointer is not over a sample. Default: the last value. */
  readonly latest?: (values: Line['values']) => number | undefined
}

interface ChartProps {
  title: string
  at: readonly number[]
  lines: readonly Line[]
  scale: Scale
}

export function Chart({ title, at, lines, scale }: ChartProps) {
  const frame = useRef<HTMLDivElement>(null)
  const plot = useRef<UPlot | undefined>(undefined)
  const [pointed, setPointed] = useState<number>()
  const theme = isDark.value

  // Rebuild the chart only when the theme changes. Its lines and its scale are constant, and the next effect updates
  // the values.
  useLayoutEffect(() => {
    const figure = frame.current as HTMLElement
    const canvas = figure.querySelector('.chart-canvas') as HTMLElement
    const chart = new UPlot(optionsOf(figure, lines, scale, setPointed), [[]], canvas)
    const resizes = new ResizeObserver(() => chart.setSize({ width: canvas.clientWidth, height: HEIGHT }))
    resizes.observe(canvas)
    plot.current = chart
    return () => {
      resizes.disconnect()
      chart.destroy()
    }
  }, [theme])
  useLayoutEffect(() => plot.current?.setData([[...at], ...lines.map(drawnValues)]), [at, theme])

  const pointedAt = pointed === undefined ? undefined : at[pointed]
  const legendOf = ({ values }: Line) => {
    const value = pointed === undefined && scale.latest ? scale.latest(values) : values.at(pointed ?? -1)
    return typeof value === 'number' ? scale.format(value) : '–'
  }
  return (
    <Card
      title={title}
      tools={<span class="hint">{pointedAt === undefined ? describeSpan(at) : timeOfDay(pointedAt)}</span>}
      class="chart"
    >
      <div ref={frame}>
        <ul class="legend">
          {lines.map((line) => (
            <li key={line.title}>
              <i class={`swatch ${line.look}`} />
              {line.title} <b>{legendOf(line)}</b>
            </li>
          ))}
        </ul>
        <div class="chart-canvas" role="img" aria-label={describe(lines, scale)} />
      </div>
    </Card>
  )
}

/**
 * Returns the values to draw. A secondary line that is always zero is hidden, because it would only cover the axis and
 * the first line.
 */
function drawnValues({ values }: Line, index: number): (number | null)[] {
  return index === 0 || values.some(Boolean) ? [...values] : values.map(() => null)
}

function describeSpan(at: readonly number[]): string {
  const first = at[0] ?? lastOf(at)
  return lastOf(at) - first > 55 * 60_000 ? 'Last hour' : `Since ${timeOfDay(first).slice(0, 5)}`
}

function describe(lines: readonly Line[], { format }: Scale): string {
  const peakOf = ({ values }: Line) => values.reduce<number>((peak, value) => Math.max(peak, value ?? 0), 0)
  return `Chart. ${lines.map((line) => `${line.title}: at most ${format(peakOf(line))}.`).join(' ')}`
}

function optionsOf(
  figure: HTMLElement,
  lines: readonly Line[],
  { formatTick, increments }: Scale,
  onPoint: (index: number | undefined) => void,
): UPlot.Options {
  const canvas = figure.querySelector('.chart-canvas') as HTMLElement
  const { color, outlineColor, fontFamily } = getComputedStyle(canvas)
  const colours = [...figure.querySelectorAll('.swatch')].map((swatch) => getComputedStyle(swatch).color)
  const axis = { stroke: color, font: `11px ${fontFamily}`, ticks: { show: false } }
  const formatTime = (at: number, stepMs: number) => timeOfDay(at).slice(0, stepMs < 60_000 ? 8 : 5)
  return {
    width: canvas.clientWidth,
    height: HEIGHT,
    ms: 1,
    padding: [8, 20, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false }, points: { size: 7 } },
    hooks: { setCursor: [({ cursor }) => onPoint(cursor.idx ?? undefined)] },
    scales: {
      x: { range: ({ data: [at] }) => [Math.min(at[0] ?? 0, lastOf(at) - MIN_SPAN_MS), lastOf(at)] },
      y: { range: (_, __, max) => [0, Math.max((max ?? 0) * 1.1, increments[0] ?? 1)] },
    },
    axes: [
      {
        ...axis,
        size: 26,
        space: 70,
        incrs: TIME_INCREMENTS,
        grid: { show: false },
        values: (_, ticks, __, ___, stepMs) => ticks.map((at) => formatTime(at, stepMs)),
      },
      {
        ...axis,
        size: 52,
        space: 28,
        incrs: [...increments],
        grid: { stroke: outlineColor, width: 1 },
        values: (_, ticks) => ticks.map((value) => (value === 0 ? '0' : formatTick(value))),
      },
    ],
    series: [{}, ...lines.map((line, index) => seriesOf(line, colours[index] ?? color, index === 0))],
  }
}

function seriesOf({ isDashed }: Line, colour: string, isFilled: boolean): UPlot.Series {
  return {
    stroke: colour,
    width: 1.5,
    points: { show: false },
    ...(isDashed && { dash: [2 * devicePixelRatio, 2 * devicePixelRatio] }),
    ...(isFilled && { fill: colour.replace(')', ', 0.1)') }),
  }
}

function lastOf(at: ArrayLike<number>): number {
  return at[at.length - 1] ?? Date.now()
}
