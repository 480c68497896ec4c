/**
 * Estimates what takes the space of a store. Each queue costs a few reads, whatever it holds.
 */
import { sizeOf } from '../../contract/ceilings.js'
import type { Backend, StoredDeadLetter, StoredFinished } from '../../contract/driver.js'
import type { WholeDriver } from '../../contract/whole-driver.js'
import { onDriver } from './reader.js'
import { semaphore } from './semaphore.js'

/** The newest so many dead letters and finished messages stand for all. */
const SAMPLE = 10
/** About what a store needs for a message besides its contents. */
const MESSAGE_BYTES = 200
const READS_AT_ONCE = 10

export interface Part {
  readonly queue: string
  readonly kind: 'backlog' | 'dead' | 'history'
  readonly bytes: number
}

/** The largest part comes first. Leaves out a queue that cannot be read. */
export async function partsOf(backend: Backend): Promise<Part[]> {
  const withPermit = semaphore(READS_AT_ONCE)
  const read = (queue: string) => onDriver(backend, queue, (driver) => partsOfQueue(queue, driver)).catch(() => [])
  const parts = await Promise.all((await backend.queues()).map((queue) => withPermit(() => read(queue))))
  return parts.flat().sort((one, other) => other.bytes - one.bytes)
}

async function partsOfQueue(queue: string, driver: WholeDriver): Promise<Part[]> {
  const { ready, delayed, claimed, dead } = await driver.stats()
  const length = ready + delayed + claimed
  const [payloadBytes, letters, history] = await Promise.all([
    length > 0 ? driver.usedBytes() : 0,
    dead > 0 ? driver.lastDeadLetters(SAMPLE) : [],
    driver.finished({ limit: SAMPLE }),
  ])
  return [
    { queue, kind: 'backlog', bytes: payloadBytes + length * MESSAGE_BYTES },
    { queue, kind: 'dead', bytes: dead * meanSizeOf(letters) },
    { queue, kind: 'history', bytes: history.total * meanSizeOf(history.items) },
  ]
}

function meanSizeOf(messages: readonly (StoredDeadLetter | StoredFinished)[]): number {
  const sizes = messages.map((message) => {
    const texts = [...message.errors, ...(message.log ?? []).map(({ text }) => text)]
    return sizeOf(message) + texts.join('').length + (('result' in message && message.result?.byteLength) || 0)
  })
  return MESSAGE_BYTES + sizes.reduce((sum, size) => sum + size / sizes.length, 0)
}
