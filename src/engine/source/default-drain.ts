/**
 * Decides whether the sink's or the source's `drainMs` applies. The sink's value normally wins. But
 * `...gracefulShutdown()` spreads a default into the sink's options, and that default must not shorten a `drainMs` that
 * the user has set on a source.
 */

/**
 * The property in which `gracefulShutdown()` records that its `drainMs` is only a default. It is a symbol, so that it
 * survives a spread, and the check for unknown options ignores it.
 */
export const DEFAULT_DRAIN = Symbol('default drainMs')

interface Drain {
  readonly drainMs?: number | undefined
  readonly [DEFAULT_DRAIN]?: number
}

/** Returns the `drainMs` that overrides the source's own, or `undefined` if the sink sets none. */
export function drainMsOf(sink: Drain, source: Drain): number | undefined {
  const { drainMs } = sink
  return drainMs !== undefined && drainMs === sink[DEFAULT_DRAIN] ? Math.max(drainMs, source.drainMs ?? 0) : drainMs
}
