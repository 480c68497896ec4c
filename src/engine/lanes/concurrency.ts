/**
 * Checks a concurrency: a number at once, and an Observable at each value.
 */
import { isObservable, tap, throwIfEmpty } from 'rxjs'
import { InvalidOptionError } from '../../contract/errors.js'
import type { Concurrency } from '../../contract/handler.js'
import { integer, type Rule } from '../../contract/options.js'

export const concurrencyRule: Rule = (value, field) => {
  if (!isObservable(value)) integer(1)(value, field)
}

/** Makes an Observable fail with an error that names `field`, if it emits a wrong value or completes without a value. */
export function withCheckedValues(concurrency: Concurrency, field: string): Concurrency {
  if (typeof concurrency === 'number') return concurrency
  return concurrency.pipe(
    tap((lanes) => integer(0)(lanes, field)),
    throwIfEmpty(() => new InvalidOptionError(field, undefined, 'a number before its Observable completes')),
  )
}
