import { fileURLToPath } from 'node:url'
import type { Surface } from '../../../support/releases/surface/entries.js'
import { readCommand } from './command.js'
import { readRoutes } from './routes.js'
import { readTypes } from './types.js'

/** Reads the public surface of this checkout. */
export async function readSurface(): Promise<Surface> {
  const root = fileURLToPath(new URL('../../../..', import.meta.url))
  return new Map([...readTypes(root), ...readCommand(), ...(await readRoutes())])
}
