/**
 * Reads how much more the database can take: until its disk is full, or until it has `max_page_count` pages.
 */
import type { StoreSpace } from '../../../contract/driver/space.ts'
import { prepare, type SqliteDatabase } from '../database.ts'
import { diskOf } from './disk.ts'

/** `path` is absent for a database in memory. The pages of deleted rows count as free, although the file keeps its size. */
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
