/** Ubuntu 22.04 has Redis 6.0 and etcd 3.3. The tests must skip such servers, as they skip missing ones. */
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { ETCD, isMissing, POSTGRES, pathOf, REDIS } from '../../../scripts/programs.js'

const binary = 'millrace-test-server'

function folderWith(version: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-version-'))
  writeFileSync(join(folder, binary), `#!/bin/sh\necho '${version}'\n`, { mode: 0o755 })
  return folder
}

it.each([
  ['Redis server v=6.0.16 sha=00000000:0 malloc=jemalloc-5.2.1', 'Redis server v=6.2.0', REDIS],
  ['Redis server v=5.0.7', 'Valkey server v=10.0.0', REDIS],
  ['etcd Version: 3.3.25\nGo Version: go1.18.1', 'etcd Version: 3.10.0', ETCD],
  ['postgres (PostgreSQL) 9.6.24', 'postgres (PostgreSQL) 18beta1', POSTGRES],
])('a program that says %j counts as missing, and hides no newer one', (old, later, server) => {
  const folders = [old, later].map(folderWith)
  const program = { ...server, binary, variable: undefined, folders }
  const onlyOld = { ...program, folders: folders.slice(0, 1) }
  expect(isMissing(onlyOld)).toBe(true)
  expect(() => pathOf(onlyOld)).toThrow(/need millrace-test-server [\d.]+ or later/)
  expect(pathOf(program)).toBe(join(folders[1], binary))
})
