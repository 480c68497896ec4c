import type { Backend, EnqueueCall, Entry, Middleware } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { onTestFinished } from 'vitest'

/** Makes a backend that closes with the test. */
export function backendOfTest<B extends Backend>(backend: B = memoryBackend() as B): B {
  onTestFinished(() => backend.close())
  return backend
}

export function withHeader(entries: readonly Entry<unknown>[], name: string, value: string): Entry<unknown>[] {
  return entries.map((entry) => ({ ...entry, headers: { ...entry.headers, [name]: value } }))
}

/** Gives each message the header `stamp`, and keeps the calls and the answers of the store. */
export function stamping() {
  const calls: EnqueueCall[] = []
  const answers: unknown[] = []
  const middleware: Middleware = {
    async enqueue(call, next) {
      calls.push(call)
      const storing = next(withHeader(call.entries, 'stamp', 'yes'))
      answers.push(await storing.catch((error) => error))
      return storing
    },
  }
  const payloads = () => calls.flatMap(({ entries }) => entries.map(({ payload }) => payload))
  return { middleware: [middleware], calls, answers, payloads }
}

export const refusing: Middleware = {
  enqueue() {
    throw new Error('not today')
  },
}
