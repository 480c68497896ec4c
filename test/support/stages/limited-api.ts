import { flatMapPayload, RetryAfter } from 'millrace'
import { upTo, wait } from '../pipelines.ts'

/** An API that takes `limit` calls in each `perMs`. A call takes 10 ms, and a refusal none. */
export function limitedApi(limit: number, perMs = 1_000) {
  const api = { paid: [] as unknown[], refusals: 0, call }
  let used = 0
  async function call<T>(value: T): Promise<T> {
    if (used === 0)
      void wait(perMs).then(() => {
        used = 0
      })
    if (used >= limit) {
      api.refusals += 1
      throw new RetryAfter(perMs)
    }
    used += 1
    await wait(10)
    api.paid.push(...[value].flat())
    return value
  }
  return api
}

export const rows = (count = 25) => flatMapPayload((file: number) => upTo(count).map((row) => `${file}.${row}`))
export const payloads = (value) => [value].flat().map(({ payload }) => payload)
