/**
 * `npm run bench` lists the benches; `npm run bench -- NAME` runs `bench/NAME.ts`.
 *
 * It builds the package first, because a bench measures the published code.
 * Further arguments go to the bench.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, globSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'

const root = join(import.meta.dirname, '..')
const [name, ...args] = process.argv.slice(2)

if (name === undefined) list()
else if (!existsSync(join(root, 'bench', `${name}.ts`))) refuse(name)
else process.exitCode = build() || bench(name, args)

function list(): void {
  const benches = globSync('*.ts', { cwd: join(root, 'bench') })
    .map((file) => basename(file, '.ts'))
    .sort()
  console.log('npm run bench -- NAME, where NAME is one of:')
  for (const each of benches) console.log(`  ${each.padEnd(24)} ${summaryOf(each)}`)
}

/** The first line of the comment at the head of a bench. */
function summaryOf(name: string): string {
  const text = readFileSync(join(root, 'bench', `${name}.ts`), 'utf8')
  return /^(?:\/\/ |\/\*\*\s*(?:\*\s*)?)(.*?)(?:\s*\*\/)?$/m.exec(text)?.[1] ?? ''
}

function refuse(name: string): void {
  console.error(`there is no bench/${name}.ts`)
  list()
  process.exitCode = 1
}

function build(): number {
  const shell = process.platform === 'win32'
  return spawnSync('npm', ['run', '--silent', 'build'], { cwd: root, stdio: 'inherit', shell }).status ?? 1
}

function bench(name: string, args: readonly string[]): number {
  const node = ['--expose-gc', join(root, 'bench', `${name}.ts`), ...args]
  return spawnSync(process.execPath, node, { cwd: root, stdio: 'inherit' }).status ?? 1
}
