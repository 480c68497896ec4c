import { describe, expect, it } from 'vitest'
import { findBreaks, parse, readSnapshot, writeSnapshot } from '../../../support/releases/surface/entries.js'

function breaksOf(before: string, now: string): string[] {
  const parents = 'A both members\nf out function\n'
  return findBreaks(parse(parents + before), parse(parents + now))
}

describe('a later surface', () => {
  it.each([
    ['lose a name', 'B out members\nB.x out string', '', 'B was removed'],
    ['lose an option', 'A.x? in string', '', 'A.x was removed'],
    ['narrow a parameter', 'f(0) in number | string', 'f(0) in string', 'f(0) was number | string, and is now string'],
    ['widen a result', 'f() out string', 'f() out null | string', 'f() was string, and is now null | string'],
    ['require an option', 'A.x? in string', 'A.x in string', 'A.x was optional, and is now required'],
    ['leave out a field', 'A.x out string', 'A.x? out string', 'A.x was always there, and is now optional'],
    ['add a required verb', '', 'A.x both function', 'A.x is new and required. Make it optional'],
    ['add a required field to a result', '', 'A.x out string', 'A.x is new and required. Make it optional'],
    ['add a required parameter', '', 'f(0) in string', 'f(0) is new and required. Make it optional'],
  ])('must not %s', (_change, before, now, message) => {
    expect(breaksOf(before, now)).toEqual([message])
  })

  it.each([
    ['add a name with required parts', '', 'B in members\nB.x in string'],
    ['add an option with required parts', '', 'A.x? in members\nA.x.y in string'],
    ['add an optional field to a result', '', 'A.x? out string'],
    ['add a method to a class', 'A.class out class', 'A.class out class\nA.x out function'],
    ['add a state', "f() out 'a'", "f() out 'a' | 'b'"],
    ['take an object too', 'f(0) in number', 'f(0) in members | number\nf(0).x in string'],
    ['make a parameter optional', 'f(0) in string', 'f(0)? in string'],
  ])('may %s', (_change, before, now) => {
    expect(breaksOf(before, now)).toEqual([])
  })

  it('is not recorded if it lacks an entry', () => {
    const surface = readSnapshot()
    surface.delete('Queue.enqueue')
    expect(() => writeSnapshot(surface)).toThrow('Queue.enqueue was removed')
    expect(readSnapshot().has('Queue.enqueue')).toBe(true)
  })
})
