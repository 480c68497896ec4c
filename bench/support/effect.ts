/** The few functions of Effect that the benches call. */
export interface EffectModule {
  readonly Effect: Record<'promise', (work: () => Promise<unknown>) => unknown> &
    Record<'runPromiseExit', (effect: unknown, options: object) => Promise<unknown>>
  readonly Stream: Record<
    'fromIterable' | 'fromAsyncIterable' | 'mapEffect' | 'buffer' | 'groupedWithin' | 'runDrain',
    (...args: unknown[]) => unknown
  >
}

/** Passes the values of a stream through an async function, as a stage does. */
export function calling<T>(
  { Effect, Stream }: EffectModule,
  stream: unknown,
  work: (value: T) => Promise<unknown>,
  concurrency: number,
): unknown {
  return Stream.mapEffect(stream, (value: T) => Effect.promise(() => work(value)), { concurrency, unordered: true })
}
