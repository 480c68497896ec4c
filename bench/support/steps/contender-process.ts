/** Starts runs, and works on them. Each contender has its own process, because a workflow turns promise hooks on. */
import assert from 'node:assert/strict'
import { documentOf } from '../messages.ts'
import { numbers } from '../numbers.ts'
import { serve } from '../remote.ts'
import { LIBRARIES, type Library, type Load, STEPS } from './libraries.ts'

let lanes: number
let library: Library
let onPassedOn: () => void

const verbs = {
  async open(load: Load): Promise<void> {
    const result = documentOf(load.resultBytes)
    lanes = load.lanes
    library = await LIBRARIES[load.library](load, async (before) => {
      if (before) {
        assert.equal(before.text.length, result.text.length)
        onPassedOn()
      }
      return result
    })
  },

  /** Starts the runs in lanes, and waits for their ends. Returns the processor time of this process, in µs. */
  async run(runs: number): Promise<number> {
    const before = process.cpuUsage()
    const allCalled = Promise.withResolvers<void>()
    let [unstarted, uncalled] = [runs, runs * (STEPS.length - 1)]
    onPassedOn = () => --uncalled || allCalled.resolve()
    async function lane(index: number): Promise<void> {
      while (unstarted-- > 0) await library.start(index)
    }
    await Promise.all([...numbers(lanes).map(lane), allCalled.promise])
    await library.finish?.()
    const { user, system } = process.cpuUsage(before)
    assert.equal(uncalled, 0)
    return user + system
  },
}

export type Verbs = typeof verbs

serve(verbs)
