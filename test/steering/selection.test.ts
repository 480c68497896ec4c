import { expect, it } from 'vitest'
import { Selection } from '../../src/steering/selection.ts'

it.each([3, 8, 9, 100])('knows the survivors among %i letters, and none that has died since', (count) => {
  const letters = Array.from({ length: count }, (_, id) => ({
    id: `${id}`,
    enqueuedAt: 1,
    deadAt: 5,
    deliveryCount: 1,
  }))
  const selection = new Selection(4)
  for (const letter of letters) selection.add(letter)
  const survivors = letters.filter((_, index) => index % 3 !== 1)
  // The clock of the process that has let these die is behind.
  const later = [
    { ...letters[1], deadAt: 4 },
    { ...letters[0], id: 'new' },
  ]
  expect([...survivors, ...later].filter(selection.filter())).toEqual(survivors)
})
