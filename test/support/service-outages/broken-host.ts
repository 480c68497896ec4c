/** Runs the programs that the manual prints for a broken host. The simulator and real processes share them. */
import { readFileSync } from 'node:fs'
import { circuitBreaker, type Delivery, mergeMap, pipe, type Queue, type RunWorkerOptions, runWorker } from 'millrace'

/** In the order of the manual. */
export const ADVICE = ['breaker', 'when'] as const
export type Advice = (typeof ADVICE)[number] | 'none'

export const LANES = 4
const WITHOUT_ADVICE = `await videos.runWorker(convert, { concurrency: ${LANES} })`
const AsyncFunction = (async () => {}).constructor

/** This file is bundled, so the path begins at the working directory. */
function printed(advice: (typeof ADVICE)[number]): string {
  const sections = readFileSync('docs/manual/outages.md', 'utf8').split(/^## /m)
  const section = sections.find((text) => text.startsWith('A broken host')) ?? ''
  const code = [...section.matchAll(/^```js\n(.*?)^```$/gms)][ADVICE.indexOf(advice)]?.[1]
  if (!code?.includes(advice)) throw new Error(`the manual has no program with "${advice}" for a broken host`)
  return code
}

/** Resolves when the worker has stopped. `options` are added to those of its `runWorker`. */
export function follow<T>(
  advice: Advice,
  queue: Queue<T>,
  convert: (delivery: Delivery<T>) => Promise<unknown>,
  options: RunWorkerOptions = {},
): Promise<void> {
  const names = {
    circuitBreaker,
    mergeMap,
    pipe,
    convert,
    runWorker: (flow, own) => runWorker(flow, { ...own, ...options }),
    videos: {
      configure: queue.configure.bind(queue),
      source: queue.source.bind(queue),
      runWorker: (handler, own) => queue.runWorker(handler, { ...own, ...options }),
    },
  }
  const code = advice === 'none' ? WITHOUT_ADVICE : printed(advice)
  return AsyncFunction(...Object.keys(names), code)(...Object.values(names))
}
