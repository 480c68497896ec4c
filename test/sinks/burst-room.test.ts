import { expect, it } from 'vitest'
import { BurstRoom } from '../../src/sinks/to-queue/burst-room.ts'

it.each([
  ['waits if the queue has grown by more than the last burst, which shows another writer', 160, 0],
  ['goes on if the queue has grown only later, which its own single calls explain', 150, 1],
])('a writer with a large row %s', (_, usedAfterBurst, size) => {
  const room = new BurstRoom()
  room.onRead(100, 1_000, Array(5).fill(10))
  room.onSent(5)
  room.onRead(usedAfterBurst, 1_000, [10, 200])
  room.onRead(usedAfterBurst + 10, 1_000, [200])
  expect(room.burstSize).toBe(size)
})
