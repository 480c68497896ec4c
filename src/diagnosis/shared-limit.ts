/**
 * Lets the command read a shared `rateLimit`, and end its cooldown.
 */
import { type BookReply, type BookRequest, bookKeyOf } from '../contract/driver/bookings.js'
import type { Backend } from '../contract/driver/driver.js'
import { LIMIT } from '../contract/reserved/names.js'
import { onDriver } from './store/reader.js'

export function askLimit(backend: Backend, name: string, key?: string, request: BookRequest = {}): Promise<BookReply> {
  return onDriver(backend, LIMIT + name, (driver) => driver.book(bookKeyOf(key), request))
}
