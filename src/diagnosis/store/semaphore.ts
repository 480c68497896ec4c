/** Runs `work` when one of a fixed number of permits is free, in the order of the calls. */
export type WithPermit = <T>(work: () => Promise<T>) => Promise<T>

export function semaphore(count: number): WithPermit {
  const waiting: (() => void)[] = []
  let free = count
  return async (work) => {
    if (free > 0) free -= 1
    else await new Promise<void>((resolve) => waiting.push(resolve))
    try {
      return await work()
    } finally {
      const next = waiting.shift()
      if (next) next()
      else free += 1
    }
  }
}
