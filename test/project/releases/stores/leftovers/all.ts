import type { Kind } from '../../../../support/releases/stores/stores.ts'
import type { Leftover } from './leftover.ts'
import { OF_LETTERS } from './letters.ts'
import { OF_QUEUES } from './queues.ts'
import { OF_RUNS } from './runs.ts'

export function leftoversOn(kind: Kind): Leftover[] {
  return [...OF_QUEUES, ...OF_LETTERS, ...OF_RUNS].filter(({ kinds }) => kinds.includes(kind))
}
