/** Workers with `outlastOutages` whose service is down, and an operator who has only the store. */
import { flatMapPayload, mapPayload, mergeMap, outlastOutages, Queue, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { onTestFinished, vi } from 'vitest'
import { clockOf } from '../../../src/contract/runtime/clock.ts'
import { loadDiagnosis } from '../../../src/diagnose.ts'
import { adviseOnMessage } from '../../../src/diagnosis/advice.ts'
import { onFakeClock, pass } from '../fake-clock.ts'
import { upTo } from '../pipelines.ts'

export const MINUTE = 60_000
export const REFUSED = 'TypeError: fetch failed, because of Error: no (code ECONNREFUSED)'

export const refuse = () =>
  Promise.reject(new TypeError('fetch failed', { cause: Object.assign(new Error('no'), { code: 'ECONNREFUSED' }) }))

/** The scenes in which messages wait in each place. */
export const PLACES = {
  delay: { messages: 2 },
  backlog: { messages: 400 },
  lane: { messages: 40, upstream: [mapPayload((n) => pass(5).then(() => n), { concurrency: 2 })] },
  'lane, as parts': { messages: 1, upstream: [flatMapPayload(() => upTo(999))] },
}

/** `service.call` is the handler's body. Replace it to end the outage. */
export async function duringOutage(setting, play) {
  const { messages, upstream = [], policy = [outlastOutages()], workers = 1, keyOf, options, sink, step } = setting
  // The jitter decides which message a finding names.
  const random = vi.spyOn(clockOf(undefined), 'random').mockReturnValue(0.5)
  onTestFinished(() => random.mockRestore())
  await loadDiagnosis()
  await onFakeClock(async () => {
    const backend = memoryBackend()
    const warnings: string[] = []
    const onWarning = ({ code, message }) => warnings.push(`${code} ${message}`)
    const open = (consumer: string) => new Queue('orders', { backend, consumer, onWarning, ...options })
    const queue = open('operator')
    await queue.enqueueAll(upTo(messages).map((n) => ({ payload: n, id: `m${n}`, ...(keyOf && { key: keyOf(n) }) })))
    const service = { call: setting.call ?? refuse, calls: 0 }
    const charge = async (delivery) => {
      service.calls += 1
      await pass(10)
      await service.call(delivery)
    }
    const kill = new AbortController()
    const running = upTo(workers).map((n) => {
      const source = open(`w${n}`).source()
      const flow = source.pipe(...policy, ...upstream, mergeMap(charge, 4, { name: 'charge', ...step }))
      return run(flow, { killSignal: kill.signal, ...sink })
    })
    const stop = () => {
      kill.abort()
      return Promise.all(running)
    }
    const why = async (id: string) => (await adviseOnMessage(backend, 'orders', id)).advice
    const apply = ({ action: { verb, id, key } }) => queue[verb](verb === 'resume' ? { key } : id)
    await play({ backend, queue, service, warnings, why, apply, stop }).finally(stop)
    await backend.close()
  })
}
