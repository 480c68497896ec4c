import type { Kind } from '../../../../support/releases/stores/stores.js'
import type { Leftover } from './leftover.js'
import { OF_LETTERS } from './letters.js'
import { OF_QUEUES } from './queues.js'
import { OF_RUNS } from './runs.js'

export function leftoversOn(kind: Kind): Leftover[] {
  return [...OF_QUEUES, ...OF_LETTERS, ...OF_RUNS].filter(({ kinds }) => kinds.includes(kind))
}
