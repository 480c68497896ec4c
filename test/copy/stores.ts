/** A source and a target, both SQLite files. */
import { sqliteBackend } from 'millrace/sqlite'
import { expect, onTestFinished } from 'vitest'
import { millrace, openStore } from '../support/cli/in-process.ts'

export async function openStores() {
  const source = await openStore()
  const to = `sqlite:${source.folder}/to.db`
  const target = sqliteBackend(to, { durability: 'normal' })
  onTestFinished(() => target.close())
  return { ...source, to, target, copy: (...flags: string[]) => millrace('copy', source.url, to, ...flags) }
}

export function refusal(text: string) {
  return { code: 1, out: '', err: expect.stringContaining(text) }
}
