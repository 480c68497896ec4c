/**
 * Uses the package as a stranger would: packs it and unpacks it in an empty folder beside the packages that it declares. Loads
 * each entry on each Node that we support, by `import` and by `require`, runs the command, and compiles programs that use them all.
 *
 * The clients of the backends come last, because no entry may need them before a backend is opened.
 */
import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

interface Manifest {
  readonly name: string
  readonly bin: { readonly millrace: string }
  readonly exports: Readonly<Record<string, unknown>>
  readonly dependencies?: Readonly<Record<string, string>>
  readonly peerDependencies?: Readonly<Record<string, string>>
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>
}

const NODE_VERSIONS = ['20', '22', '24']

/** Needs no package for SQLite on a Node that brings its own. */
const STORES = `
  import { Queue } from 'millrace'
  import { sqliteBackend } from 'millrace/sqlite'
  if (process.getBuiltinModule?.('node:sqlite')) {
    const queue = new Queue('parcels', { backend: sqliteBackend(':memory:') })
    await queue.enqueue('A-1')
    if ((await queue.tryTake()) !== 'A-1') throw new Error('the message was lost')
    await queue.close()
  }`

/** Runs every twentieth scenario of the conformance suite. */
const CONFORMS = `
  import { memoryBackend } from 'millrace/memory'
  import { conformance } from 'millrace/testing'
  const tests = []
  conformance({ name: 'memory', backend: memoryBackend, describe: (_, body) => body(), it: (_, test) => tests.push(test) })
  for (let index = 0; index < tests.length; index += 20) await tests[index]()`

/** Needs the types of disposables, which the settings of the compiler do not name. */
const DISPOSES = `
  import { Queue } from 'millrace'
  import { memoryBackend } from 'millrace/memory'
  await using queue = new Queue<string>('parcels', { backend: memoryBackend() })
  export const taken: string | undefined = await queue.tryTake()`

const root = fileURLToPath(new URL('..', import.meta.url))
const shell = process.platform === 'win32'
const consumer = mkdtempSync(join(tmpdir(), 'millrace-consumer-'))
let failures = 0
try {
  const manifest = installPacked()
  const entries = Object.keys(manifest.exports)
    .filter((key) => !key.endsWith('.json'))
    .map((key) => manifest.name + key.slice(1))
  const { dependencies, peerDependencies, peerDependenciesMeta } = manifest
  const declared = Object.keys({ ...dependencies, ...peerDependencies })
  const isOptional = (name: string) => peerDependenciesMeta?.[name]?.optional === true

  for (const name of declared) if (!isOptional(name)) link(name)
  for (const [version, node] of await Promise.all(NODE_VERSIONS.map(findNode))) {
    if (node === undefined) {
      console.log(`package: skipped Node ${version}, because npm cannot install it here`)
      continue
    }
    const imports = `${loading('await import', entries)}\n${STORES}`
    check(`import on Node ${version}`, run(node, '--no-warnings', '--input-type=module', '--eval', imports))
    const command = join('node_modules', manifest.name, manifest.bin.millrace)
    check(`the command on Node ${version}`, run(node, command, '--version'))
    check(`require on Node ${version}`, run(node, '--input-type=commonjs', '--eval', loading('require', entries)))
  }

  check('the conformance suite', run(process.execPath, '--no-warnings', '--input-type=module', '--eval', CONFORMS))

  const withoutClient = entries.filter((entry) => !/redis|etcd/.test(entry))
  checkTypes('without types of Node', withoutClient, { types: [] })
  for (const name of [...declared.filter(isOptional), '@types/node']) link(name)
  checkTypes('with types of Node', entries, { types: ['node'], lib: ['es2023'] })
} finally {
  rmSync(consumer, { recursive: true })
}
process.exitCode = failures > 0 ? 1 : 0

function check(what: string, isOk: boolean): void {
  if (!isOk) failures++
  console.log(`package: ${isOk ? 'ok' : 'FAILED'}: ${what}`)
}

/** Puts the packed files under node_modules. */
function installPacked(): Manifest {
  const options = { cwd: root, encoding: 'utf8', shell } as const
  const packed = execFileSync('npm', ['pack', '--json', '--ignore-scripts', '--pack-destination', consumer], options)
  const [{ filename }] = JSON.parse(packed) as [{ filename: string }]
  execFileSync('tar', ['-xzf', filename], { cwd: consumer })
  const manifest = JSON.parse(readFileSync(join(consumer, 'package/package.json'), 'utf8')) as Manifest
  cpSync(join(consumer, 'package'), join(consumer, 'node_modules', manifest.name), { recursive: true })
  writeFileSync(join(consumer, 'package.json'), JSON.stringify({ private: true, type: 'module' }))
  return manifest
}

function link(name: string): void {
  const target = join(consumer, 'node_modules', name)
  mkdirSync(dirname(target), { recursive: true })
  symlinkSync(join(root, 'node_modules', name), target, 'junction')
}

/** The program of a major version of Node: this one, or one that npm installs in its cache. `undefined` if there is none. */
async function findNode(version: string): Promise<[version: string, node: string | undefined]> {
  if (process.versions.node.startsWith(`${version}.`)) return [version, process.execPath]
  const args = ['--yes', `--package=node@${version}`, '--', 'node', '--print', 'process.execPath']
  const found = await promisify(execFile)('npx', args, { cwd: consumer, shell }).catch(() => undefined)
  return [version, found?.stdout.trim()]
}

function loading(load: string, entries: readonly string[]): string {
  const isEmpty = (entry: string) => `Object.keys(${load}('${entry}')).length === 0`
  return entries.map((entry) => `if (${isEmpty(entry)}) throw new Error('${entry} exports nothing')`).join('\n')
}

function checkTypes(what: string, entries: readonly string[], settings: object): void {
  const lines = entries.map((entry, index) => `export * as entry${index} from '${entry}'`)
  writeFileSync(join(consumer, 'consumer.ts'), [DISPOSES, ...lines].join('\n'))
  writeFileSync(join(consumer, 'consumer.cts'), lines.join('\n'))
  for (const [module, moduleResolution, ...files] of [
    ['nodenext', 'nodenext', 'consumer.ts', 'consumer.cts'],
    ['esnext', 'bundler', 'consumer.ts'],
  ]) {
    const compilerOptions = { strict: true, noEmit: true, target: 'es2022', module, moduleResolution, ...settings }
    writeFileSync(join(consumer, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }))
    const tsc = join(root, 'node_modules/typescript/bin/tsc')
    check(`types under ${moduleResolution}, ${what}`, run(process.execPath, tsc, '-p', '.'))
  }
}

function run(program: string, ...args: string[]): boolean {
  return spawnSync(program, args, { cwd: consumer, stdio: 'inherit' }).status === 0
}
