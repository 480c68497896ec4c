/**
 * Opens queues and workflows by their names alone: with any codec, and without creating them.
 */
import { isUtf8 } from 'node:buffer'
import { type Codec, storedJson } from '../contract/codec.js'
import type { Backend, QueueDriver, SharedSettings } from '../contract/driver.js'
import { PayloadError } from '../contract/errors.js'
import { Queue } from '../queue.js'
import { Workflow } from '../workflow/index.js'

/** Reads a queue without its codec, and without creating it. */
export async function onDriver<T>(
  backend: Backend,
  name: string,
  read: (driver: QueueDriver) => Promise<T>,
): Promise<T> {
  const driver: QueueDriver = backend.open(name, { close: () => driver.close() })
  try {
    return await read(driver)
  } finally {
    await driver.close()
  }
}

/** Runs `work` on a workflow whose function this process does not have. */
export async function onWorkflow<T>(
  backend: Backend,
  name: string,
  work: (workflow: Workflow) => Promise<T>,
): Promise<T> {
  const workflow = new Workflow(name, { backend })
  try {
    return await work(workflow)
  } finally {
    await workflow.close()
  }
}

/** The first call of the queue object would create a missing queue, so check {@link exists} first. The caller closes it. */
export async function openQueue(backend: Backend, name: string): Promise<{ queue: Queue; settings: SharedSettings }> {
  const settings = await onDriver(backend, name, (driver) => driver.settings({}))
  return { queue: new Queue(name, { backend, codec: anyCodec(settings.codec) }), settings }
}

/** On SQLite only the list decides, because any other request would upgrade an old file. */
export async function exists(backend: Backend, name: string): Promise<boolean> {
  return (backend.name !== 'sqlite' && (await isInUse(backend, name))) || (await backend.queues()).includes(name)
}

async function isInUse(backend: Backend, name: string): Promise<boolean> {
  const [{ enqueuedTotal, paused }] = await onDriver(backend, name, (driver) =>
    Promise.all([driver.stats(), driver.settings({})]),
  )
  return enqueuedTotal > 0 || paused
}

/** A codec with the name that is stored with the queue, because the queue opens with no other. */
export function anyCodec(name: string): Codec<unknown> {
  const encode = (payload: unknown) => {
    throw new PayloadError('payload', payload, `must be encoded already, because this process lacks the codec ${name}`)
  }
  return { name, encode, decode: readable }
}

/** Keeps JSON digit for digit. Other text stays text, and other bytes become base64. */
function readable(bytes: Uint8Array): unknown {
  return storedJson(bytes) ?? Buffer.from(bytes).toString(isUtf8(bytes) ? 'utf8' : 'base64')
}
