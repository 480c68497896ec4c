/**
 * A sink's `drainMs` replaces that of its sources. But `...gracefulShutdown()` spreads a default into the sink's options, and a default must
 * not cut the `drainMs` that the user has given to a source.
 */

/** A symbol, because it survives a spread, and is no option. */
export const DEFAULT_DRAIN = Symbol('default drainMs')

interface Drain {
  readonly drainMs?: number | undefined
  readonly [DEFAULT_DRAIN]?: number
}

/** Returns `undefined` if the sink leaves the time to its source. */
export function drainMsOf(sink: Drain, source: Drain): number | undefined {
  const { drainMs } = sink
  return drainMs !== undefined && drainMs === sink[DEFAULT_DRAIN] ? Math.max(drainMs, source.drainMs ?? 0) : drainMs
}
