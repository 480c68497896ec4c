/** Small inline components for untrusted text, numbers, times and badges, which all views use. */
import { escaped } from '../../contract/text/safe-text.ts'
import { serverNow } from '../state/api.ts'
import { isPaused, pausedAt, ticks } from '../state/live.ts'
import { links } from '../text/address.ts'
import { count, dateAndTime, duration, isDate, relative } from '../text/format.ts'
import type { Label } from '../text/labels.ts'
import { Icon } from './icon.tsx'

/**
 * Renders untrusted text. Control characters appear as escapes, and right-to-left text cannot affect its surroundings.
 */
export function Text({ children }: { children: string }) {
  return <bdi>{escaped(children)}</bdi>
}

/** A link whose text is a name or an id. A table cell may truncate it, so the tooltip has the full text. */
export function NameLink({ href, name, isId }: { href: string; name: string; isId?: boolean }) {
  return (
    <a class={isId ? 'mono' : undefined} href={href} title={escaped(name)}>
      <Text>{name}</Text>
    </a>
  )
}

/** One line of untrusted text in a table cell, with the full text as its tooltip. */
export function Snippet({ text }: { text: string | undefined }) {
  if (text === undefined) return <None />
  return (
    <span class="mono soft" title={escaped(text)}>
      <Text>{text}</Text>
    </span>
  )
}

/** Escapes control characters like `escaped`, but keeps line breaks and tabs. */
export function withLines(text: string): string {
  return text.replaceAll('\r\n', '\n').replace(/[^\n\t]+/g, escaped)
}

/** Renders a number. Zero is dimmed, so that other numbers stand out. */
export function Count({ value }: { value: number }) {
  return <span class={value === 0 ? 'zero' : undefined}>{count(value)}</span>
}

/** Renders a count of dead letters as a link. With `isCut`, the count is a lower bound, and gets a `+`. */
export function DeadCount({ queue, value, isCut }: { queue: string; value: number; isCut: boolean }) {
  if (value === 0) return <Count value={0} />
  return <a href={links.deadLetters(queue)}>{count(value) + (isCut ? '+' : '')}</a>
}

export function Age({ ms }: { ms: number }) {
  return ms > 0 ? <span>{duration(ms)}</span> : <None />
}

export function None() {
  return <span class="zero">–</span>
}

function useNow(): number {
  // Reading the signal subscribes the component, so that it re-renders at each tick.
  void ticks.value
  const frozen = pausedAt.value
  return isPaused.value ? frozen : serverNow()
}

/** Renders a relative time such as `3 min ago` or `in 3 min`, measured from `from` or else from now. */
export function When({ at, from }: { at: number | undefined; from?: number }) {
  const now = useNow()
  if (at === undefined) return <None />
  return (
    <time dateTime={isDate(at) ? new Date(at).toISOString() : undefined} title={dateAndTime(at)}>
      {relative(at, from ?? now)}
    </time>
  )
}

/** Renders a relative time like `When`, with the full date below it. */
export function Instant(props: { at: number; from?: number }) {
  return (
    <>
      <When {...props} />
      <span class="hint block wraps">{dateAndTime(props.at)}</span>
    </>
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
