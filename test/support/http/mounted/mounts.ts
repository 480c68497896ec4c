/** A dashboard for one test, and a server in which to mount it. */
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type DashboardOptions, dashboard } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { onTestFinished } from 'vitest'
import { NEVER_MS } from '../client.ts'

export function opened(options: Partial<DashboardOptions> = {}) {
  const { backend = memoryBackend() } = options
  const ops = dashboard({ authorize: () => true, bodyTimeoutMs: NEVER_MS, ...options, backend })
  onTestFinished(async () => {
    await ops.close()
    await backend.close()
  })
  /** With a body it is a POST. */
  const send = (path: string, body?: object, init: RequestInit = {}) =>
    ops.fetch(
      new Request(`http://localhost${path}`, { ...(body && { method: 'POST', body: JSON.stringify(body) }), ...init }),
    )
  const call = async (...request: Parameters<typeof send>) => {
    const response = await send(...request)
    const text = await response.text()
    return { status: response.status, body: /^[[{]/.test(text) ? JSON.parse(text) : text }
  }
  return { ops, backend, send, call }
}

export async function listening(listener: RequestListener): Promise<string> {
  const server = createServer(listener)
  onTestFinished(() => void server.close().closeAllConnections())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}
