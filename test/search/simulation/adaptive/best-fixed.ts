/** Searches the fixed concurrency with the highest goodput. It begins at the capacity, which no user knows. */
import { type Figures, Play } from './play.ts'
import type { Scenario } from './scenario.ts'
import type { Sink } from './worker.ts'

type Tried = Figures & { readonly lanes: number }

export async function bestFixed(scenario: Scenario, sink: Sink): Promise<Tried> {
  const { max, capacity, workers } = scenario
  const play = async (lanes: number): Promise<Tried> => ({ lanes, ...(await new Play(scenario, lanes, sink).run()) })

  /** Goes on while a step gains 1 % without a storm of refusals. */
  async function climb(best: Tried, step: (lanes: number) => number): Promise<Tried> {
    const lanes = Math.min(max, step(best.lanes))
    if (lanes < 1 || lanes === best.lanes) return best
    const next = await play(lanes)
    if (next.goodput <= best.goodput || next.refused > best.refused + 0.1) return best
    return next.goodput > 1.01 * best.goodput ? climb(next, step) : next
  }

  const first = await play(Math.min(max, Math.round(capacity / workers)))
  const higher = await climb(first, (lanes) => Math.ceil(1.4 * lanes))
  const isStrained = first.refused > 0 || first.latency > 1.01
  return higher === first && isStrained ? climb(first, (lanes) => Math.floor(0.75 * lanes)) : higher
}
