/** Small pieces of text: users' text, numbers, instants and badges. */
import { escaped } from '../../contract/safe-text.js'
import { serverNow } from '../state/api.js'
import { useCell } from '../state/cell.js'
import { isPaused, pausedAt, ticks } from '../state/live.js'
import { count, dateAndTime, duration, isDate, relative } from '../text/format.js'
import type { Label } from '../text/labels.js'
import { Icon } from './icon.js'

/** Users' text. Its control characters show as escapes, and its direction does not reach the text around it. */
export function Text({ children }: { children: string }) {
  return <bdi>{escaped(children)}</bdi>
}

/** As `escaped`, but keeps line breaks and tabs. */
export function withLines(text: string): string {
  return text.replaceAll('\r\n', '\n').replace(/[^\n\t]+/g, escaped)
}

/** A zero is quiet, so the eye finds the other numbers. */
export function Count({ value }: { value: number }) {
  return <span class={value === 0 ? 'zero' : undefined}>{count(value)}</span>
}

export function Age({ ms }: { ms: number }) {
  return ms > 0 ? <span>{duration(ms)}</span> : <None />
}

export function None() {
  return <span class="zero">–</span>
}

function useNow(): number {
  useCell(ticks)
  const frozen = useCell(pausedAt)
  return useCell(isPaused) ? frozen : serverNow()
}

/** `3 min ago`, or `in 3 min`. It counts from the present, unless `from` names another instant. */
export function When({ at, from }: { at: number | undefined; from?: number }) {
  const now = useNow()
  if (at === undefined) return <None />
  return (
    <time dateTime={isDate(at) ? new Date(at).toISOString() : undefined} title={dateAndTime(at)}>
      {relative(at, from ?? now)}
    </time>
  )
}

export function Badge({ label: [text, tone] }: { label: Label }) {
  return (
    <span class={`badge ${tone}`}>
      <Icon name={tone} />
      {text}
    </span>
  )
}
