/**
 * The `useAnswer` hook, with which every view loads and polls its data. The server limits the cost: it caches expensive
 * responses, and marks them as stale when the store's counters change.
 *
 * A request starts only after the previous one has finished, so requests never pile up. Each response is tagged with
 * its URL and access key, and the request is aborted on unmount. So data never appears in the wrong view, or after
 * logout.
 */
import type { Signal } from '@preact/signals'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Kept } from '../../http/dashboard/answers.ts'
import { get, QUICK_MS, type RequestError, SLOW_MS, serverNow } from './api.ts'
import { changes, isAiming, isHidden, isPaused, outages, POLL_MS, pausedAt, refusals, staleAnswers } from './live.ts'
import { key } from './navigation.ts'

export interface Answer<T> {
  /** The latest data. During an outage, it is the last successful response, from the time `at`. */
  readonly data?: T
  /**
   * Like `data`, but frozen while the user is about to click a row. Use it for the order of rows, so that they do not
   * move under the pointer.
   */
  readonly steady?: T
  readonly at?: number
  /** `true` if the store has changed since the time `at`. */
  readonly isStale?: boolean
  readonly error?: RequestError
}

type Mode = 'live' | 'scan' | 'once'

interface Reading<T> extends Omit<Answer<T>, 'steady'> {
  /** The access key and the URL of the request. */
  readonly source: string
  /** How many writes this tab had made (the `changes` signal) when the request began. */
  readonly change?: number
}

/**
 * Loads `url`, and keeps it up to date according to `mode`:
 *
 * - `'live'` polls.
 * - `'scan'` polls with a longer timeout, and stops if access is denied.
 * - `'once'` reloads only after a write, during an outage, or when `reloads` changes.
 */
export function useAnswer<T>(url: string, mode: Mode = 'live', reloads = 0): Answer<T> {
  return useReading(url, (signal) => get<T>(url, signal, mode === 'live' ? QUICK_MS : SLOW_MS), mode, reloads)
}

/** Like `useAnswer`, for data that takes several requests. `name` identifies the data, in place of a URL. */
export function useReading<T>(
  name: string,
  request: (signal: AbortSignal) => Promise<T>,
  mode: Mode,
  reloads = 0,
): Answer<T> {
  const source = `${key.value} ${name}`
  const [last, setLast] = useState<Reading<T>>({ source })
  const change = changes.value

  useLayoutEffect(() => {
    const left = new AbortController()
    const read = async () => {
      const reading = { source, change, ...(await load(name, request(left.signal))) }
      if (left.signal.aborted) return
      const isOutage = reading.error?.isOutage
      setLast((before) => (isOutage && before.source === source ? { ...before, ...reading } : reading))
      const polls = mode === 'live' || (mode === 'scan' && !reading.error?.isRefusal)
      if (polls || isOutage) afterInterval(() => void read(), POLL_MS, left.signal)
    }
    void read()
    return () => left.abort()
  }, [source, mode, change, reloads])

  const reading = last.source === source ? last : { source }
  useTally(outages, reading.error?.isOutage === true)
  useTally(staleAnswers, reading.isStale === true)
  // While the user is about to click, rows are kept from moving. Freeze `isStale` too, because showing its "out of
  // date" notice would also shift the rows. The top bar shows the staleness immediately.
  const { data: steady, isStale = false } = useSteady(reading)
  return steady === undefined ? reading : { ...reading, steady, isStale }
}

async function load<T>(name: string, request: Promise<T>): Promise<Answer<T>> {
  try {
    const data = await request
    if (isPaused.value) pausedAt.value = serverNow()
    const { staleFrom } = data as Kept
    return { data, at: staleFrom ?? serverNow(), isStale: staleFrom !== undefined }
  } catch (thrown) {
    const error = thrown as RequestError
    if (error.isRefusal && name !== 'about') refusals.value++
    return { error }
  }
}

/** Calls `callback` after `ms`. If updates are paused or the tab is hidden, it waits until they resume. */
function afterInterval(callback: () => void, ms: number, signal: AbortSignal): void {
  let isDue = false
  const check = () => {
    if (!isDue || isPaused.value || isHidden.value) return
    stop()
    callback()
  }
  const timer = setTimeout(() => {
    isDue = true
    check()
  }, ms)
  const subscriptions = [isPaused.subscribe(check), isHidden.subscribe(check)]
  const stop = () => {
    clearTimeout(timer)
    signal.removeEventListener('abort', stop)
    for (const unsubscribe of subscriptions) unsubscribe()
  }
  signal.addEventListener('abort', stop)
}

/**
 * Holds back new data while the user is about to click. The first response for a URL and the first after a write always
 * pass, because the user asked for them.
 */
function useSteady<T>(reading: Reading<T>): Reading<T> {
  const held = useRef(reading)
  const { source, change, data } = held.current
  const mayHold = source === reading.source && change === reading.change && data !== undefined
  if (!(isAiming.value && mayHold)) held.current = reading
  return held.current
}

/** Increments the `tally` signal for as long as `isCounted` is `true` and the component is mounted. */
export function useTally(tally: Signal<number>, isCounted: boolean): void {
  useLayoutEffect(() => {
    if (!isCounted) return
    tally.value++
    return () => void tally.value--
  }, [isCounted])
}
