import { rmSync } from 'node:fs'
import { afterAll } from 'vitest'
import { bundle } from './bundle.ts'

/** Bundles each program into one JavaScript file, which is deleted when this test file ends. */
export async function allBundled(programs: readonly URL[]): Promise<string[]> {
  const { folder, paths } = await bundle(programs)
  afterAll(() => rmSync(folder, { recursive: true, force: true }))
  return paths
}

export async function bundled(program: URL): Promise<string> {
  const [path] = await allBundled([program])
  return path as string
}
