/** Runs the loads of `features.ts` with one build, one after the other. So the code that they share stays warm. */
import { serve } from '../remote.ts'
import { FEATURES, type Feature } from './features.ts'
import type { Build, Round } from './loads.ts'
import { openBuild, type Target } from './open-build.ts'

let stop: AbortController
let build: Build
let round: Round

const verbs = {
  async open(target: Target, feature: string, size: number): Promise<void> {
    stop = new AbortController()
    build = await openBuild(target, stop.signal)
    round = await (FEATURES.find(({ name }) => name === feature) as Feature).open(build, size)
  },

  async prepare(): Promise<void> {
    await round.prepare?.()
  },

  /** Returns the processor time of the round, in µs. */
  async run(): Promise<number> {
    const before = process.cpuUsage()
    await round.run()
    const { user, system } = process.cpuUsage(before)
    return user + system
  },

  async close(): Promise<void> {
    stop.abort()
    await build.backend.close?.()
  },
}

export type Verbs = typeof verbs

serve(verbs)
