import { fileURLToPath } from 'node:url'
import type { Surface } from '../../../support/releases/surface/entries.ts'
import { readCommand } from './command.ts'
import { readRoutes } from './routes.ts'
import { readTypes } from './types.ts'

/** Reads the public surface of this checkout. */
export async function readSurface(): Promise<Surface> {
  const root = fileURLToPath(new URL('../../../..', import.meta.url))
  return new Map([...readTypes(root), ...readCommand(), ...(await readRoutes())])
}
