/** Users install the newest RxJS. `rxjs.release.test.ts` has the earlier versions, which only a change of the build can break. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, inject, it } from 'vitest'
import { Project } from './project.ts'
import { PROGRAM, testSetUps, VERSIONS } from './rxjs-set-ups.ts'

describe.each(VERSIONS.slice(-1))('with RxJS %s', testSetUps)

it('takes the index of an RxJS that hides its single files', async () => {
  const project = new Project()
  for (const path of ['millrace/package.json', 'millrace/dist', 'rxjs/package.json', 'rxjs/dist/cjs'])
    cpSync(join(inject('projects'), 'bare/node_modules', path), join(project.folder, 'node_modules', path), {
      recursive: true,
    })
  const file = join(project.folder, 'node_modules/rxjs/package.json')
  writeFileSync(file, readFileSync(file, 'utf8').replace('"./internal/*"', '"./hidden/*"'))
  cpSync(PROGRAM, join(project.folder, 'main.mjs'))

  await expect(project.run('node', '--eval', `require('rxjs/internal/Observable')`)).rejects.toThrow('NOT_EXPORTED')
  expect(await project.run('node', 'main.mjs')).toBe('one RxJS\n')
})
