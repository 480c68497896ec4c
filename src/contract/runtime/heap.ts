/**
 * Reads the maximum heap size of this process. The memory backend uses it to limit how many records of finished
 * messages it keeps. The operators that split a message into many items use it to detect a nearly full heap.
 */

/** Loads `node:v8` on first use, because importing it would add milliseconds to the start of every process. */
export const v8 = (): typeof import('node:v8') => process.getBuiltinModule('node:v8')

let known: number | undefined

export function maxHeapBytes(): number {
  known ??= readMaxHeapBytes()
  return known
}

/**
 * Prefers the configured size of the old generation to V8's `heap_size_limit`. That limit includes the young
 * generation, which holds no long-lived data, and can be as large as all the rest of a small heap.
 */
function readMaxHeapBytes(): number {
  const flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ')
  const flag = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1]
  const megabytes =
    Number(flag) || process.getBuiltinModule('node:worker_threads').resourceLimits.maxOldGenerationSizeMb
  return megabytes ? megabytes * 2 ** 20 : v8().getHeapStatistics().heap_size_limit
}
