/**
 * Parses and validates the first argument of `sqliteBackend`: a path, a URL or an open database.
 *
 * The URL `sqlite:jobs.db` means the file `jobs.db`. But older releases treated any string as a literal path, and so
 * created a file that is really named `sqlite:jobs.db`. If such a file exists, it may hold messages, so the backend
 * keeps using it, with a warning.
 */
import { existsSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { InvalidOptionError } from '../../contract/errors/errors.ts'
import { shellWord } from '../../contract/text/safe-text.ts'
import { badTarget, decoded, schemeOf, storeOf, unwrapped, withHome, wrongKind } from '../backend/store-url.ts'
import { isOpenDatabase, type SqliteDatabase } from './database.ts'

const FIELD = 'database'
const EXPECTED = 'a path or an open SQLite database'
const MEMORY = ':memory:'

interface Located<D> {
  readonly database: D
  readonly warnings: readonly string[]
}

export function readDatabase(given: string | URL | SqliteDatabase): Located<string | SqliteDatabase> {
  if (given instanceof URL || (typeof given === 'string' && !given.includes('\0'))) return readPath(String(given))
  if (isOpenDatabase(given)) return { database: given, warnings: [] }
  throw given === undefined ? wrongKind(given, EXPECTED, FIELD) : new InvalidOptionError(FIELD, given, EXPECTED)
}

/**
 * Resolves a path or URL to an absolute path. This happens now, because the process may change its working directory
 * before the file is opened.
 */
export function readPath(given: string): Located<string> {
  if (given === MEMORY) return { database: MEMORY, warnings: [] }
  // The CLI of older releases treated everything after `sqlite:` as a literal path, so look for that file too.
  const literals = [given, given.replace(/^sqlite:/, '')]
  const existing = literals.find((path) => existsSync(path) && statSync(path).isFile())
  if (existing === undefined) return { database: meantBy(given), warnings: [] }
  const database = resolve(existing)
  if (means(given, database)) return { database, warnings: [] }
  const warning =
    `the file ${shellWord(database)} has an odd name, probably because an older release took a URL or a ~ literally. Millrace keeps using this file, since it may hold messages. ` +
    'Pass its absolute path, or stop all processes and rename it together with its -wal and -shm files'
  return { database, warnings: [warning] }
}

function means(given: string, path: string): boolean {
  try {
    return meantBy(given) === path
  } catch {
    return false
  }
}

function meantBy(given: string): string {
  const text = unwrapped(given)
  const path = storeOf(text) === 'sqlite' ? pathOfUrl(text) : text
  if (path === '' || path === 'undefined') throw wrongKind(path, EXPECTED, FIELD)
  if (path.includes('\0')) throw badTarget('has a null character in it', FIELD)
  if (schemeOf(path) !== '' && /^[^:]*:\/\//.test(path))
    throw badTarget('is the URL of another store. Pass a path, or sqlite:PATH', FIELD)
  if (process.platform !== 'win32' && /^[a-z]:[\\/]/i.test(path))
    throw badTarget('is a Windows path, but this system is not Windows', FIELD)
  return path === MEMORY ? path : resolve(withHome(path))
}

function pathOfUrl(url: string): string {
  const rest = url.slice(url.indexOf(':') + 1)
  if (/\?\w+=/.test(rest)) throw badTarget('has parameters, and a SQLite URL takes none', FIELD)
  if (/^\/\/[^/:]*:.*@/s.test(rest)) throw badTarget('has a user, and a SQLite URL takes none', FIELD)
  if (/^\/*:memory:$/.test(rest)) return MEMORY
  if (schemeOf(url) === 'file') return rest.startsWith('/') ? pathOfFileUrl(url) : decoded(rest, 'a path', FIELD)
  const path = rest.replace(/^\/\/(?:\/(?=[a-z]:[\\/]|~\/|\.\.?\/))?/i, '')
  if (/^\/\/\/[^/]/.test(rest) && path.startsWith('/')) checkThreeSlashes(path)
  return path
}

function pathOfFileUrl(url: string): string {
  try {
    return fileURLToPath(url)
  } catch {
    throw badTarget('is not a valid URL of a local file. Write file:///ABSOLUTE/PATH or file:RELATIVE/PATH', FIELD)
  }
}

/**
 * Throws if a URL such as `sqlite:///jobs.db` is ambiguous. Some tools read it as a relative path, and others as an
 * absolute path.
 */
function checkThreeSlashes(absolute: string): void {
  const relative = absolute.slice(1)
  if (existsSync(absolute)) return
  if (!existsSync(relative) && dirname(absolute) !== '/' && existsSync(dirname(absolute))) return
  throw badTarget(`could be a relative or an absolute path. Write sqlite:${relative} or sqlite:${absolute}`, FIELD)
}
