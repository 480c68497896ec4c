/** Numbers, durations and instants as the dashboard writes them. */
import * as words from '../../diagnosis/words.ts'

const WHOLE = new Intl.NumberFormat('en', { maximumFractionDigits: 0 })
const SHORT = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 })
const TIME = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' })
const DATE = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'long' })

const UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1000],
] as const

export const count = (value: number) => WHOLE.format(value)
export const shortCount = (value: number) => SHORT.format(value)
export const rate = (perSecond: number) => `${words.amount(perSecond)}/s`
export const timeOfDay = (at: number) => TIME.format(at)
/** In the browser's time zone, which it names. */
export const dateAndTime = (at: number) => (isDate(at) ? DATE.format(at) : 'never')

/** A delay may end behind the last day that a `Date` holds. */
export function isDate(at: number): boolean {
  return !Number.isNaN(new Date(at).getTime())
}

/** `1 message`, `2,000 messages` */
export function counted(value: number, noun: string): string {
  return `${count(value)} ${noun}${value === 1 ? '' : 's'}`
}

/** The duration in the largest unit that divides it, so a tick or a setting is exact: `90 s`, `2 min`. */
export function exactDuration(ms: number): string {
  const [unit, size] = UNITS.find(([, each]) => ms % each === 0) ?? ['ms', 1]
  return ms === 0 ? '0 s' : `${count(ms / size)} ${unit}`
}

/** Rounds as the sentences of the findings do, so that a column agrees with the sentence beside it. */
export function duration(ms: number): string {
  return ms > 0 && ms < 1000 ? '< 1 s' : words.duration(ms)
}

export function relative(at: number, now: number): string {
  if (!isDate(at)) return 'never'
  return Math.abs(at - now) < 1000 ? 'just now' : words.when(at, now)
}

export const { size } = words

function capitalised(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}

/** The server's errors begin in lower case and have no full stop. */
export function sentence(text: string): string {
  return capitalised(/[.!?]$/.test(text) ? text : `${text}.`)
}
