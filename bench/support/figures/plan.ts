/** The benches behind the figures of the manual. */
import type { Results } from './results.js'

interface Step {
  /** The name of a bench, and its arguments. */
  readonly command: readonly [bench: string, ...args: string[]]
  /** The time for the measured rounds of each of its scenarios. A slow machine runs fewer rounds, but at least one. */
  readonly seconds: number
}

export const PLAN = {
  overview: { command: ['overview'], seconds: 90 },
  headline: { command: ['headline'], seconds: 120 },
  waking: { command: ['waking', 'latency'], seconds: 25 },
  payloads: {
    command: ['payloads', '100 kB', '--only', 'recommended|BullMQ|pg-boss|batches|plainjob|bare'],
    seconds: 15,
  },
  sqliteDepth: { command: ['sqlite', 'depth:'], seconds: 10 },
  redisDepth: { command: ['redis', 'depth: millrace'], seconds: 10 },
  postgresDepth: { command: ['postgres', 'depth, plain'], seconds: 10 },
  quiet: { command: ['quiet'], seconds: 240 },
  heap: { command: ['heap', 'through one source'], seconds: 20 },
  downloads: { command: ['cost', 'downloads:'], seconds: 20 },
  coldStart: { command: ['cold-start', 'on Redis'], seconds: 20 },
  workflows: { command: ['workflows'], seconds: 20 },
  fleet: { command: ['fleet'], seconds: 4 },
} satisfies Record<string, Step>

export type StepName = keyof typeof PLAN

/** One run of all benches. */
export type Run = Readonly<Record<StepName, Results>> & { readonly setting: Setting }

/** The code and the machine of a run. */
export interface Setting {
  readonly version: string
  readonly date: string
  readonly host: string
  /** Node and the servers, each with its version. */
  readonly programs: readonly string[]
}
