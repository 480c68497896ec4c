import { globSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, inject, it } from 'vitest'
import { brokenLinksOf, documentsIn } from '../../support/house/documents.ts'
import { ROOT, run } from '../../support/package/run.ts'
import { BARE_ENTRIES, Project } from './project.ts'

const tarball = inject('tarball')
const bare = Project.sharing('bare')
const WAYS_TO_LOAD = [
  ['--input-type=module', 'await import'],
  ['--input-type=commonjs', 'require'],
  ['--no-experimental-require-module', 'require'],
]

describe.concurrent('the tarball', () => {
  it('installs beside the newest clients, and runs the worker of the guide and the command', async () => {
    await Project.sharing('full').expectGuideToWork()
  })

  it.each(WAYS_TO_LOAD)('forwards to another backend under the mock timers of Node, with %s', async (flag, load) => {
    const program = `
      const { Queue } = ${load}('millrace')
      const { memoryBackend } = ${load}('millrace/memory')
      const { mock } = ${load}('node:test')
      async function main() {
        mock.timers.enable()
        const [from, to] = ['from', 'to'].map((name) => new Queue(name, { backend: memoryBackend() }))
        for (let number = 0; number < 20; number += 1) {
          await from.enqueue(number, { id: 'x', ifExists: 'again' })
          await (await from.receive()).forward(to, number)
        }
        console.log(await to.size())
      }
      main()`
    expect(await bare.run('node', flag, '--eval', program)).toBe('20\n')
  })

  it.each(WAYS_TO_LOAD)('loads each entry without a client, with %s', async (flag, load) => {
    const lines = BARE_ENTRIES.map(
      (entry) => `if (Object.keys(${load}('${entry}')).length > 0) console.log('${entry}')`,
    )
    const loaded = await bare.run('node', flag, '--eval', lines.join('\n'))
    expect(loaded.trim().split('\n')).toEqual(BARE_ENTRIES)
  })

  it('gives require and import the same copy of each entry', async () => {
    const lines = BARE_ENTRIES.map((entry) => `import('${entry}').then((all) => all === require('${entry}'))`)
    const program = `Promise.all([${lines}]).then((same) => console.log(same.every(Boolean)))`
    expect(await bare.run('node', '--eval', program)).toBe('true\n')
  })
})

it('has less than 3 MB', () => {
  expect(statSync(tarball).size).toBeLessThan(3_000_000)
})

describe('the code', () => {
  const cwd = join(bare.folder, 'node_modules/millrace/dist')
  const filesWith = (text: string) =>
    globSync('**/*.{js,cjs}', { cwd })
      .filter((file) => readFileSync(join(cwd, file), 'utf8').includes(text))
      .sort()

  it.each([
    ['the Lua', 'function load_modules()', ['texts/sources-lua.cjs', 'texts/upgrade-lua.cjs']],
    ['the page', '/*! uPlot', ['texts/page.cjs']],
    ['the .proto files', 'package etcdserverpb;', ['texts/protos.cjs']],
  ])('has %s once for both formats', (_, text, files) => {
    expect(filesWith(text)).toEqual(files)
  })

  it.each(['abort-controller-x', 'hono', '@hono/node-server'])('has the licence of %s beside its code', (name) => {
    const files = filesWith(`node_modules/${name}/`)
    expect(files).not.toEqual([])
    expect(filesWith(`/*! This file has code of ${name}.`)).toEqual(files)
  })
})

it('holds the whole manual, with links that work there', () => {
  const installed = join(bare.folder, 'node_modules/millrace')
  expect(documentsIn(ROOT).flatMap((document) => brokenLinksOf(installed, document))).toEqual([])
})

it('brings only the packages that we have chosen', () => {
  const namesIn = (folder: string) => readdirSync(join(bare.folder, 'node_modules', folder))
  const names = namesIn('.')
    .filter((name) => !name.startsWith('.'))
    .flatMap((name) => (name.startsWith('@') ? namesIn(name).map((inner) => `${name}/${inner}`) : name))
  const ours = ['@hono/node-server', '@standard-schema/spec', 'abort-controller-x', 'commander', 'croner', 'hono']
  expect(names).toEqual([...ours, 'millrace', 'rxjs', 'tslib'])
})

it('passes publint', async () => {
  expect(await run(ROOT, ['npx', '--no', '--', 'publint', '--strict', tarball])).toContain('All good')
})

const locks = (await run(ROOT, ['git', 'ls-files', '*package-lock.json'])).trim().split('\n')

it.each(locks)('names no registry in %s', (file) => {
  expect(readFileSync(join(ROOT, file), 'utf8')).not.toContain('"resolved"')
})
