/**
 * Reads the routes, their methods and their arguments from a running server. Its refusals name what it would accept.
 */

import { serve } from '../../../../src/http/index.ts'
import { Queue } from '../../../../src/index.ts'
import { memoryBackend } from '../../../../src/sources/memory/index.ts'
import type { Surface } from '../../../support/releases/surface/entries.ts'

export async function readRoutes(): Promise<Surface> {
  await using queue = new Queue('NAME', { backend: memoryBackend() })
  await using server = await serve({ queues: [queue], authorize: () => true })
  const surface: Surface = new Map()
  for (const action of await namesIn(await fetch(server.url), 'actions')) {
    const route = `/queues/NAME/${action}`
    const method = (await fetch(server.url + route, { method: 'PUT' })).headers.get('allow') ?? 'none'
    surface.set(route, { isOptional: true, direction: 'in', types: [method] })
    const takesBatch = action.startsWith('batch/') && action !== 'batch/receive'
    const body = JSON.stringify(takesBatch ? { messages: [{ unknown: 1 }] } : { unknown: 1 })
    const refusal = await (method === 'GET'
      ? fetch(`${server.url}${route}?unknown=1`)
      : fetch(server.url + route, { method, body }))
    for (const name of await namesIn(refusal, 'options'))
      surface.set(`${route}.${name}`, { isOptional: true, direction: 'in', types: ['argument'] })
  }
  return surface
}

async function namesIn(refusal: Response, list: 'actions' | 'options'): Promise<string[]> {
  const { message } = (await refusal.json()) as { message: string }
  if (message.endsWith('This action has none')) return []
  const [, names] = message.split(`The ${list} are`)
  if (names === undefined) throw new Error(`${refusal.url} does not name its ${list}: ${message}`)
  return names.match(/[\w/-]+/g) ?? []
}
