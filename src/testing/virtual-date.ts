/**
 * Lets `Date` and `Temporal.Now` show another time than the system's.
 */

/** Replaces both, until the returned function is called. */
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

/** `Temporal.Now` reads the system's clock, and never calls `Date`. Returns the function that undoes it. */
function setTemporalNow(now: () => number): () => void {
  // Some builds of Node lack it.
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
