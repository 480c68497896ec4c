/**
 * Reads how much more the database can take: until its disk is full, or until it has `max_page_count` pages.
 */
import { statfsSync } from 'node:fs'
import type { StoreSpace } from '../../../contract/space.js'
import { prepare, type SqliteDatabase } from '../database.js'

/** `path` is absent for a database in memory. The pages of deleted rows count as free, although the file keeps its size. */
export function spaceOf(database: SqliteDatabase, path: string | undefined): StoreSpace {
  const pragma = (name: string): number => Object.values(prepare(database, `PRAGMA ${name}`).get() as object)[0]
  const bytesOf = (pages: string): number => Number(pragma(pages)) * Number(pragma('page_size'))
  const [reusableBytes, maxBytes] = [bytesOf('freelist_count'), bytesOf('max_page_count')]
  const usedBytes = bytesOf('page_count') - reusableBytes
  const pages = { limit: 'max_page_count', remedy: 'raise max_page_count', maxBytes, freeBytes: maxBytes - usedBytes }
  if (path === undefined) return { ...pages, usedBytes }
  const { bsize, blocks, bavail } = statfsSync(path)
  const freeBytes = bavail * bsize + reusableBytes
  const disk = { limit: 'its disk', remedy: 'make room on the disk', maxBytes: blocks * bsize, freeBytes }
  // Some file systems report no size.
  return { ...(blocks > 0 && disk.freeBytes < pages.freeBytes ? disk : pages), usedBytes }
}
