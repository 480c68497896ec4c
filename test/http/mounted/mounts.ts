/** A dashboard for one test: alone, or inside the real servers of the frameworks. */
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { getRequestListener } from '@hono/node-server'
import express from 'express'
import { Hono } from 'hono'
import { type Dashboard, type DashboardOptions, dashboard } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { onTestFinished } from 'vitest'
import { NEVER_MS } from '../client.js'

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

function inHono(app: Hono): RequestListener {
  return getRequestListener(app.fetch, { overrideGlobalObjects: false })
}

/** Each way to have the dashboard at `/ops`, with its `basePath`. */
export const MOUNTS: Record<string, [basePath: string, mount: (ops: Dashboard) => RequestListener]> = {
  'node:http': ['/ops', (ops) => ops.listener],
  Express: ['', (ops) => express().use('/ops', ops.listener)],
  'Express with basePath, behind express.json()': [
    '/ops/',
    (ops) => express().use(express.json()).use('/ops', ops.listener),
  ],
  "Hono's mount": ['', (ops) => inHono(new Hono().mount('/ops', ops.fetch))],
  "Hono's mount with basePath": ['/ops', (ops) => inHono(new Hono().mount('/ops', ops.fetch))],
  "Hono's all": ['/ops', (ops) => inHono(new Hono().all('/ops/*', (context) => ops.fetch(context.req.raw)))],
}
