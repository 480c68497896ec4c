/**
 * Computes the used and the free space of a SQLite database, for `backend.space()`. The limit is the free disk space or
 * `max_page_count`, whichever is reached first.
 */
import type { StoreSpace } from '../../../contract/driver/space.ts'
import { prepare, type SqliteDatabase } from '../database.ts'
import { diskOf } from './disk.ts'

/**
 * Returns the space of a database. `path` is `undefined` for an in-memory database. Pages of deleted rows count as
 * free, although the file does not shrink.
 */
export function spaceOf(database: SqliteDatabase, path: string | undefined): StoreSpace {
  const pragma = (name: string): number => Object.values(prepare(database, `PRAGMA ${name}`).get() as object)[0]
  const bytesOf = (pages: string): number => Number(pragma(pages)) * Number(pragma('page_size'))
  const [reusableBytes, maxBytes] = [bytesOf('freelist_count'), bytesOf('max_page_count')]
  const usedBytes = bytesOf('page_count') - reusableBytes
  const pages = { limit: 'max_page_count', remedy: 'raise max_page_count', maxBytes, freeBytes: maxBytes - usedBytes }
  const disk = path === undefined ? undefined : diskOf(path)
  if (!disk) return { ...pages, usedBytes }
  const freeBytes = Math.max(0, disk.freeBytes - disk.reserveBytes) + reusableBytes
  const ofDisk = { limit: 'its disk', remedy: 'make room on the disk', maxBytes: disk.maxBytes, freeBytes }
  return { ...(freeBytes < pages.freeBytes ? ofDisk : pages), usedBytes }
}
