/** Formats numbers, durations and times for the dashboard's views. */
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
/** Formats a date and time in the browser's time zone, including the zone's name. */
export const dateAndTime = (at: number) => (isDate(at) ? DATE.format(at) : 'never')

/** Whether a time is within the range of `Date`. A very long delay can end beyond it. */
export function isDate(at: number): boolean {
  return !Number.isNaN(new Date(at).getTime())
}

/** Formats a number with its noun: `1 message`, `2,000 messages`. */
export function counted(value: number, noun: string): string {
  return `${count(value)} ${noun}${value === 1 ? '' : 's'}`
}

/**
 * Formats a duration without rounding, in the largest unit that divides it: `90 s`, `2 min`. It is used for settings
 * and axis ticks.
 */
export function exactDuration(ms: number): string {
  const [unit, size] = UNITS.find(([, each]) => ms % each === 0) ?? ['ms', 1]
  return ms === 0 ? '0 s' : `${count(ms / size)} ${unit}`
}

/**
 * Formats a duration with the same rounding as the findings, so that a table cell agrees with the sentence next to it.
 */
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

/** Turns a server error, which starts in lower case and has no full stop, into a sentence. */
export function sentence(text: string): string {
  return capitalised(/[.!?]$/.test(text) ? text : `${text}.`)
}
