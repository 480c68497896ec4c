import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, inject, it } from 'vitest'
import { ROOT, run } from '../../support/package/run.ts'
import { BARE_ENTRIES, ENTRIES, Project } from './project.ts'

/** `await using` needs the types of disposables, which the settings do not name. The wrong payload shows that types arrive. */
const PROGRAM = `
  import { Queue } from 'millrace'
  import { memoryBackend } from 'millrace/memory'
  async function main() {
    await using queue = new Queue<string>('parcels', { backend: memoryBackend() })
    await queue.enqueue('A-1')
    // @ts-expect-error
    const wrong = () => queue.enqueue(1)
    if ((await queue.tryTake()) !== 'A-1') throw new Error('the message was lost')
  }
  void main()`

const COMPILERS = { 5: 'node_modules/typescript/bin/tsc', 7: join(ROOT, 'node_modules/typescript/bin/tsc') }

const bare = Project.sharing('bare')
const full = Project.sharing('full')

/** Compiles and runs a program that imports the entries. Returns the output of both. */
async function compileAndRun(project: Project, tsc: string, entries: string[], file: string, settings: object) {
  const imports = entries.map((entry, index) => `export * as entry${index} from '${entry}'`)
  project.write(file, [PROGRAM, ...imports].join('\n'))
  const compilerOptions = { strict: true, target: 'es2022', skipDefaultLibCheck: true, ...settings }
  project.write('tsconfig.json', JSON.stringify({ compilerOptions, files: [file] }))
  return (await project.run('node', tsc)) + (await project.run('node', file.replace(/ts$/, 'js')))
}

const SETTINGS = [
  [5, 'main.cts', 'commonjs', 'node10'],
  [5, 'main.cts', 'nodenext', 'nodenext'],
  [7, 'main.cts', 'node16', 'node16'],
  [7, 'main.cts', 'node20', 'node16'],
  [7, 'main.mts', 'nodenext', 'nodenext'],
  [7, 'main.mts', 'esnext', 'bundler'],
] as const

it.each(SETTINGS)(
  'TypeScript %i compiles %s as %s, resolving as %s',
  async (version, file, module, moduleResolution) => {
    // TypeScript 5 takes seconds to check the libraries, so it does that once.
    const skipLibCheck = version === 5 && module !== 'commonjs'
    const settings = { module, moduleResolution, skipLibCheck, types: ['node'], lib: ['es2022'] }
    expect(await compileAndRun(full, COMPILERS[version], ENTRIES, file, settings)).toBe('')
  },
)

it('needs neither the types of Node nor a client, except for Redis, etcd and OpenTelemetry', async () => {
  const entries = BARE_ENTRIES.filter((entry) => !/redis|etcd/.test(entry))
  expect(await compileAndRun(bare, COMPILERS[7], entries, 'main.mts', { module: 'nodenext', types: [] })).toBe('')
})

it('has the same types for CommonJS as for ES modules', async () => {
  bare.write('old.cts', `import { Queue } from 'millrace'\nexport declare const queue: Queue<string>`)
  bare.write(
    'new.mts',
    `import { queue } from './old.cjs'\nexport const same: import('millrace').Queue<string> = queue`,
  )
  const flags = ['--ignoreConfig', '--noEmit', '--skipLibCheck', '--module', 'nodenext']
  expect(await bare.run('node', COMPILERS[7], ...flags, 'new.mts')).toBe('')
})

it('passes are-the-types-wrong', async () => {
  const attw = ['npx', '--no', '--', 'attw', inject('tarball'), '--profile=node16', '--no-definitely-typed']
  expect(await run(ROOT, attw)).toContain('millrace')
})

it('has no any in a declaration', () => {
  const dist = join(bare.folder, 'node_modules/millrace/dist')
  const files = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((file) => /\.d\.c?ts$/.test(file))
  const codeOf = (file: string) =>
    readFileSync(join(dist, file), 'utf8').replaceAll(/\/\*.*?\*\/|"[^"\n]*"|'[^'\n]*'/gs, '')
  expect(files).toContain('index.d.ts')
  expect(files.filter((file) => /\bany\b/.test(codeOf(file)))).toEqual([])
})
