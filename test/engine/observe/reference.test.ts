import { expect, it } from 'vitest'
import { readCauses } from '../../../site/reference/warnings.ts'
import { CAUSES } from '../../../src/engine/observe/causes/index.ts'

const causes = Object.entries(CAUSES).map(([name, { code }]) => ({ code, kind: `${code}:${name}` }))

it('no cause replaces a namesake in another file', () => {
  expect(
    readCauses()
      .map(({ kind }) => kind)
      .sort(),
  ).toEqual(causes.map(({ kind }) => kind).sort())
})

it('the reference explains each cause that shares its code', () => {
  const sharing = causes.filter((one) => causes.some((other) => other !== one && other.code === one.code))
  const explained = readCauses().flatMap(({ kind, comment }) => (comment ? [kind] : []))
  expect(sharing.filter(({ kind }) => !explained.includes(kind))).toEqual([])
})
