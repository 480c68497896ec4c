/**
 * Replaces the global `Date` and `Temporal.Now`, so that they show a virtual time instead of the system time. `marbles`
 * uses it for its `startAt` option, and `crashSweep` uses it in every case.
 */

/** Makes `Date` and `Temporal.Now` read the time from `now`. Returns a function that restores them. */
export function useVirtualDate(now: () => number): () => void {
  const RealDate = Date
  globalThis.Date = new Proxy(RealDate, {
    get: (target, field) => (field === 'now' ? now : Reflect.get(target, field)),
    construct: (target, given, subclass) => Reflect.construct(target, given.length > 0 ? given : [now()], subclass),
  })
  const restoreTemporal = setTemporalNow(now)
  return () => {
    globalThis.Date = RealDate
    restoreTemporal()
  }
}

/**
 * Patches `Temporal.Now` separately, because it reads the system clock without calling `Date`. Returns a function that
 * restores it.
 */
function setTemporalNow(now: () => number): () => void {
  // Some builds of Node have no `Temporal`.
  if (typeof Temporal === 'undefined') return () => {}
  const real = Object.getOwnPropertyDescriptors(Temporal.Now)
  const instant = () => Temporal.Instant.fromEpochMilliseconds(Math.floor(now()))
  const zonedDateTimeISO = (zone: Temporal.TimeZoneLike = Temporal.Now.timeZoneId()) =>
    instant().toZonedDateTimeISO(zone)
  Object.assign(Temporal.Now, {
    instant,
    zonedDateTimeISO,
    plainDateTimeISO: (zone?: string) => zonedDateTimeISO(zone).toPlainDateTime(),
    plainDateISO: (zone?: string) => zonedDateTimeISO(zone).toPlainDate(),
    plainTimeISO: (zone?: string) => zonedDateTimeISO(zone).toPlainTime(),
  })
  return () => void Object.defineProperties(Temporal.Now, real)
}
