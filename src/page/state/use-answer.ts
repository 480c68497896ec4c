/**
 * Reads one URL for a view, and keeps it fresh.
 *
 * The next request begins only after the last has ended, so requests never pile up. An answer carries its URL and its key,
 * and a view that leaves aborts its request. So no answer shows under another view, or after the key is gone.
 */
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { get, QUICK_MS, type RequestError, SLOW_MS, serverNow } from './api.js'
import { changes, isAiming, isHidden, isPaused, outages, POLL_MS, pausedAt, refusals } from './live.js'
import { key } from './navigation.js'

const SLOW_POLL_MS = 10_000

export interface Answer<T> {
  /** After an outage this is the last good answer, from the instant `at`. */
  readonly data?: T
  /** As `data`, but it stays the same while the user aims at a row. Take the order of rows from it. */
  readonly steady?: T
  readonly at?: number
  readonly error?: RequestError
}

interface Reading<T> extends Omit<Answer<T>, 'steady'> {
  /** The key and the URL of the request. */
  readonly source: string
  /** The count of changes when the request began. */
  readonly change?: number
}

/**
 * `'live'` polls. `'once'` is for scans: it reads again only after a change, after an outage, or when `reloads` rises. `'slow'` is for
 * a scan in a live view: it polls rarely, and not after a refusal.
 */
export function useAnswer<T>(url: string, mode: 'live' | 'slow' | 'once' = 'live', reloads = 0): Answer<T> {
  const source = `${key.value} ${url}`
  const [last, setLast] = useState<Reading<T>>({ source })
  const change = changes.value

  useLayoutEffect(() => {
    const left = new AbortController()
    const read = async () => {
      const reading = { source, change, ...(await load<T>(url, left.signal, mode === 'live' ? QUICK_MS : SLOW_MS)) }
      if (left.signal.aborted) return
      const isOutage = reading.error?.isOutage
      setLast((before) => (isOutage && before.source === source ? { ...before, ...reading } : reading))
      if (mode === 'live' || isOutage) afterInterval(() => void read(), POLL_MS, left.signal)
      else if (mode === 'slow' && !reading.error?.isRefusal) afterInterval(() => void read(), SLOW_POLL_MS, left.signal)
    }
    void read()
    return () => left.abort()
  }, [source, mode, change, reloads])

  const reading = last.source === source ? last : { source }
  useOutage(reading.error?.isOutage === true)
  const { data: steady } = useSteady(reading)
  return steady === undefined ? reading : { ...reading, steady }
}

async function load<T>(url: string, signal: AbortSignal, timeoutMs: number): Promise<Answer<T>> {
  try {
    const data = await get<T>(url, signal, timeoutMs)
    if (isPaused.value) pausedAt.value = serverNow()
    return { data, at: serverNow() }
  } catch (thrown) {
    const error = thrown as RequestError
    if (error.isRefusal && url !== 'about') refusals.value++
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

function useOutage(isOut: boolean): void {
  useLayoutEffect(() => {
    if (!isOut) return
    outages.value++
    return () => void outages.value--
  }, [isOut])
}
