import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ROOT, run } from './run.ts'

let tarball: Promise<string> | undefined

/**
 * Fulfils with the path of today's tarball, which a run packs only once.
 *
 * `npm pack` deletes and rebuilds `dist`. So only global set-ups call this, and only the benches read the `dist` of the checkout.
 */
export function packed(): Promise<string> {
  tarball ??= pack()
  return tarball
}

async function pack(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-tarball-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  await run(ROOT, ['npm', 'pack', '--pack-destination', folder])
  return join(folder, readdirSync(folder)[0] as string)
}
