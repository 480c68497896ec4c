/**
 * Reads how large the heap of this process may grow.
 */

/** Loaded at the first use, because the module adds milliseconds to the start of each process. */
export const v8 = (): typeof import('node:v8') => process.getBuiltinModule('node:v8')

let known: number | undefined

export function maxHeapBytes(): number {
  known ??= readMaxHeapBytes()
  return known
}

/** V8's own figure includes the young generation, which keeps no value for long, and which may be as large as a small heap. */
function readMaxHeapBytes(): number {
  const flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ')
  const flag = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1]
  const megabytes =
    Number(flag) || process.getBuiltinModule('node:worker_threads').resourceLimits.maxOldGenerationSizeMb
  return megabytes ? megabytes * 2 ** 20 : v8().getHeapStatistics().heap_size_limit
}
