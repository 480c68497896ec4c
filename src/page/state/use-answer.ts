/**
 * Reads one URL for a view, and polls it. Each view follows the store in this way. The server bounds the cost: it keeps a costly answer
 * for a while, and marks it as stale when the store's counts have changed.
 *
 * The next request begins only after the last has ended, so requests never pile up. An answer carries its URL and its key,
 * and a view that leaves aborts its request. So no answer shows under another view, or after the key is gone.
 */
import type { Signal } from '@preact/signals'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Kept } from '../../http/dashboard/answers.ts'
import { get, QUICK_MS, type RequestError, SLOW_MS, serverNow } from './api.ts'
import { changes, isAiming, isHidden, isPaused, outages, POLL_MS, pausedAt, refusals, staleAnswers } from './live.ts'
import { key } from './navigation.ts'

export interface Answer<T> {
  /** After an outage this is the last good answer, from the instant `at`. */
  readonly data?: T
  /** As `data`, but it stays the same while the user aims at a row. Take the order of rows from it. */
  readonly steady?: T
  readonly at?: number
  /** The store has changed since the instant `at`. */
  readonly isStale?: boolean
  readonly error?: RequestError
}

type Mode = 'live' | 'scan' | 'once'

interface Reading<T> extends Omit<Answer<T>, 'steady'> {
  /** The key and the URL of the request. */
  readonly source: string
  /** The count of changes when the request began. */
  readonly change?: number
}

/**
 * A `'scan'` gets more time for its answer, and ends at a refusal. `'once'` does not poll: it reads again only after a change, after an
 * outage, or when `reloads` rises.
 */
export function useAnswer<T>(url: string, mode: Mode = 'live', reloads = 0): Answer<T> {
  return useReading(url, (signal) => get<T>(url, signal, mode === 'live' ? QUICK_MS : SLOW_MS), mode, reloads)
}

/** As `useAnswer`, for an answer of several requests. `name` tells it from other answers, as a URL does. */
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
  // The note of a stale answer would move the rows too. The top bar says it at once.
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

/** Calls back after the interval, and not while updates are paused or the tab is hidden. */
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

/** The first answer for a URL and the first after a change always pass: the user has asked for them. */
function useSteady<T>(reading: Reading<T>): Reading<T> {
  const held = useRef(reading)
  const { source, change, data } = held.current
  const mayHold = source === reading.source && change === reading.change && data !== undefined
  if (!(isAiming.value && mayHold)) held.current = reading
  return held.current
}

/** Adds one to the tally while `isCounted`. */
export function useTally(tally: Signal<number>, isCounted: boolean): void {
  useLayoutEffect(() => {
    if (!isCounted) return
    tally.value++
    return () => void tally.value--
  }, [isCounted])
}
