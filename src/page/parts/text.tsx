/** Small pieces of text: users' text, numbers, instants and badges. */
import { escaped } from '../../contract/text/safe-text.ts'
import { serverNow } from '../state/api.ts'
import { isPaused, pausedAt, ticks } from '../state/live.ts'
import { links } from '../text/address.ts'
import { count, dateAndTime, duration, isDate, relative } from '../text/format.ts'
import type { Label } from '../text/labels.ts'
import { Icon } from './icon.tsx'

/** Users' text. Its control characters show as escapes, and its direction does not reach the text around it. */
export function Text({ children }: { children: string }) {
  return <bdi>{escaped(children)}</bdi>
}

/** A link whose text is a name or an id. Its cell may cut the text, so the tooltip has all of it. */
export function NameLink({ href, name, isId }: { href: string; name: string; isId?: boolean }) {
  return (
    <a class={isId ? 'mono' : undefined} href={href} title={escaped(name)}>
      <Text>{name}</Text>
    </a>
  )
}

/** One line of users' text. Its cell cuts it. */
export function Snippet({ text }: { text: string | undefined }) {
  if (text === undefined) return <None />
  return (
    <span class="mono soft" title={escaped(text)}>
      <Text>{text}</Text>
    </span>
  )
}

/** As `escaped`, but keeps line breaks and tabs. */
export function withLines(text: string): string {
  return text.replaceAll('\r\n', '\n').replace(/[^\n\t]+/g, escaped)
}

/** A zero is quiet, so the eye finds the other numbers. */
export function Count({ value }: { value: number }) {
  return <span class={value === 0 ? 'zero' : undefined}>{count(value)}</span>
}

/** With `isCut`, the queue may have more dead letters. */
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
  // The read makes the component render again at each tick.
  void ticks.value
  const frozen = pausedAt.value
  return isPaused.value ? frozen : serverNow()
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

/** As `When`, with the date below it. */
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
