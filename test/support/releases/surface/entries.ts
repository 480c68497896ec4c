/**
 * The public surface as a list of entries, and the rules by which a later list keeps an earlier one.
 *
 *   entries.ts    the entries, their file, and the comparison
 *   types.ts      reads the exports of each entry point
 *   command.ts    reads the verbs and flags of the command
 *   routes.ts     reads the routes of the HTTP server
 *   current.ts    puts these three together
 *   record.ts     `npm run surface`: adds new entries to snapshot.txt
 *
 * An entry is one line of snapshot.txt: a path, `?` if it is optional, who makes the value, and the types that it may have.
 *
 *   Queue.enqueue(1)? in EnqueueOptions      a program passes it. `(1)` is the second parameter
 *   Queue.enqueue() out Promise<Enqueued>    a program gets it. `()` is the result
 *   Claim.fence both number                  a driver passes it, and the caller of a driver gets it
 *
 * `<T>` is a type parameter, `[Promise]` a type argument, `{state=ready}` one variant of a union, and `#1` the overload before the last.
 * `Queue.class` is the constructor. A name of another entry point begins with it: `redis/redisBackend`.
 */
import { readFileSync, writeFileSync } from 'node:fs'

export type Direction = 'in' | 'out' | 'both'

export interface Entry {
  readonly isOptional: boolean
  readonly direction: Direction
  /** The members of its union. */
  readonly types: readonly string[]
}

/** The entries by their paths. */
export type Surface = Map<string, Entry>

const SNAPSHOT = new URL('../../../project/releases/surface/snapshot.txt', import.meta.url)
const STEPS = /\.[^.(<[{#]+|\(\d*\)|<\w+>|\[\w+\]|\{[^}]+\}|#\d+/g

export function parse(text: string): Surface {
  const surface: Surface = new Map()
  for (const line of text.split(/\r?\n/).filter(Boolean)) {
    const [, path, mark, direction, types] = /^(\S+?)(\??) (in|out|both) (.+)$/.exec(line) ?? []
    if (!path || !types) throw new Error(`this line is no entry: ${line}`)
    surface.set(path, { isOptional: mark === '?', direction: direction as Direction, types: types.split(' | ') })
  }
  return surface
}

function lineOf(path: string, { isOptional, direction, types }: Entry): string {
  return `${path}${isOptional ? '?' : ''} ${direction} ${types.join(' | ')}`
}

export function linesOf(surface: Surface): string[] {
  return [...surface.keys()].sort().map((path) => lineOf(path, surface.get(path) as Entry))
}

export function readSnapshot(): Surface {
  return parse(readFileSync(SNAPSHOT, 'utf8'))
}

/** Replaces the snapshot by a surface that keeps it. Throws for any other, and changes nothing. */
export function writeSnapshot(surface: Surface): void {
  const breaks = findBreaks(readSnapshot(), surface)
  if (breaks.length > 0) throw new Error(`nothing was recorded, because programs would break:\n${breaks.join('\n')}`)
  writeFileSync(SNAPSHOT, `${linesOf(surface).join('\n')}\n`)
}

/** Says how `now` breaks programs that were written against `before`. It does not name the parts of a removed entry. */
export function findBreaks(before: Surface, now: Surface): string[] {
  const breaks: string[] = []
  for (const path of new Set([...before.keys(), ...now.keys()])) {
    const parent = parentOf(path)
    if (before.has(parent) !== now.has(parent)) continue
    const [old, entry] = [before.get(path), now.get(path)]
    if (!entry) breaks.push(`${path} was removed`)
    else if (old) breaks.push(...changesOf(old, entry).map((change) => `${path} ${change}`))
    else if (isDemanded(path, entry, before)) breaks.push(`${path} is new and required. Make it optional`)
  }
  return breaks
}

function parentOf(path: string): string {
  return path.slice(0, path.length - (path.match(STEPS)?.at(-1)?.length ?? path.length))
}

/**
 * Whether a program has to supply a new entry. It need not use a new variant or overload, nor their parts.
 *
 * A user's test also makes by hand what Millrace returns, such as a `Delivery`. Only a class can gain a required member.
 */
function isDemanded(path: string, { isOptional, direction }: Entry, before: Surface): boolean {
  const parent = parentOf(path)
  const [step, parentTypes] = [path.slice(parent.length), before.get(parent)?.types]
  if (!parentTypes || isOptional || /^[{#]/.test(step)) return false
  if (direction === 'out')
    return step.startsWith('.') && parentTypes.includes('members') && !before.has(`${parent}.class`)
  return step.startsWith('<') || parentTypes.some((type) => /^(members|function|class|verb)$/.test(type))
}

function changesOf(old: Entry, now: Entry): string[] {
  const [isPassed, isRead] = [old.direction !== 'out', old.direction !== 'in']
  const takesAll = !isRead && now.types.includes('unknown')
  const lost = takesAll ? [] : old.types.filter((type) => !now.types.includes(type))
  // A program has to expect new states and new kinds of events, but no `undefined` where it got a string.
  const gained = now.types.filter((type) => !old.types.includes(type) && !/^['{]/.test(type))
  if (lost.length > 0 || (isRead && gained.length > 0))
    return [`was ${old.types.join(' | ')}, and is now ${now.types.join(' | ')}`]
  if (isPassed && old.isOptional && !now.isOptional) return ['was optional, and is now required']
  if (isRead && !old.isOptional && now.isOptional) return ['was always there, and is now optional']
  return []
}
