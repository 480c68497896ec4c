import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ROOT, run } from './run.js'

/** Vitest loads the modules of each global set-up anew, so the promise cannot be a variable of this module. */
const shared = globalThis as { millraceTarball?: Promise<string> }

/**
 * Fulfils with the path of today's tarball, which a run packs only once.
 *
 * `npm pack` deletes and rebuilds `dist`. So only global set-ups call this, and only the benches read the `dist` of the checkout.
 */
export function packed(): Promise<string> {
  shared.millraceTarball ??= pack()
  return shared.millraceTarball
}

async function pack(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-tarball-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  await run(ROOT, ['npm', 'pack', '--pack-destination', folder])
  return join(folder, readdirSync(folder)[0] as string)
}
