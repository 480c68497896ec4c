/** The benches behind the figures of the manual. */
import type { Results } from './results.ts'

export interface Step {
  /** The name of a bench, and its arguments. */
  readonly command: readonly [bench: string, ...args: string[]]
  /** The time for the measured rounds of each of its scenarios. A slow machine runs fewer rounds, but at least one. */
  readonly seconds: number
}

export const PLAN = {
  overview: { command: ['overview'], seconds: 75 },
  distant: { command: ['overview', '--distance', '1'], seconds: 30 },
  lone: { command: ['lone'], seconds: 6 },
  waking: { command: ['waking', 'latency'], seconds: 8 },
  steps: { command: ['steps', 'postgres:', '200 B'], seconds: 15 },
  coldStart: { command: ['cold-start', 'on Redis'], seconds: 8 },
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
