import { expect, it } from 'vitest'
import { placeSteps } from '../../src/page/views/queue/diagram.ts'

it.each([
  ['a line', [[1], [2], []], '0/0 1/0 2/0'],
  ['a merge', [[2], [2], []], '0/0 0/1 1/0'],
  ['branches that join', [[1, 3], [2], [4], [4], []], '0/0 1/0 2/0 1/1 3/0'],
  ['a limit that is used twice', [[1], [2, 3], [1], []], '0/0 1/0 2/0 2/1'],
])('places the steps of %s', (_, feeds, expected) => {
  expect(placeSteps(feeds).map(({ depth, track }) => `${depth}/${track}`)).toEqual(expected.split(' '))
})
