import type { GCProfilerResult } from 'node:v8'

type Collection = GCProfilerResult['statistics'][number]

/** Adds up what V8 has made in the old generation between the collections, and what they have moved there. */
export function promotedBytes(collections: readonly Collection[]): number {
  const sizes = collections.flatMap(({ beforeGC, afterGC }) => [oldBytes(beforeGC), oldBytes(afterGC)])
  return sizes.reduce((sum, size, index) => sum + Math.max(0, size - (sizes[index - 1] ?? size)), 0)
}

function oldBytes({ heapSpaceStatistics }: Collection['afterGC']): number {
  return heapSpaceStatistics.find(({ spaceName }) => spaceName === 'old_space')?.spaceUsedSize ?? 0
}
