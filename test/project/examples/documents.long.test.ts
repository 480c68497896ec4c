import { execFile } from 'node:child_process'
import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { allBundled } from '../../support/bundled.ts'
import { STEADY } from '../../support/child.ts'
import { writePrograms } from '../../support/examples/document-code.ts'
import { blocksIn, PAGES } from '../../support/examples/recipes/excerpt.ts'
import { CTRL_C, transcriptOf, vitestLineOf, writeLesson } from './guide.ts'

const pagesIn = (folder: string) =>
  readdirSync(new URL(`../../../${folder}`, import.meta.url))
    .filter((name) => name.endsWith('.md'))
    .map((name) => `${folder}/${name}`)
const { folder, programs } = writePrograms([...pagesIn('docs'), ...pagesIn('docs/manual')])
/** The other programs need a server or Vitest. */
const runnable = programs.filter(({ code }) => !/'(millrace\/(postgres|redis|etcd)|vitest)'/.test(code))
const lessons = pagesIn('docs/guide')
  .filter((page) => /\/\d/.test(page))
  .map((page) => [page, writeLesson(page, folder)] as const)
const tests = programs.filter(({ code }) => /^\/\/ \S+\.test\.ts\n/.test(code))
const files = [...runnable, ...tests, ...lessons.flatMap(([, commands]) => commands)].map(({ file }) => file)
const bundles = await allBundled(files)

/** The fragments with `receive` compile too, because its result may be `undefined` for the compiler. */
const receiving = PAGES.flatMap(blocksIn).filter((code) => code.includes('.receive({ signal })'))
const NAMES_OF_FRAGMENTS = `import { race } from 'abort-controller-x'
import type { Delivery, Queue } from 'millrace'
declare const orders: Queue<string>, refunds: Queue<string>, signal: AbortSignal, shutdown: AbortController
declare const ship: (order: Delivery<string>) => Promise<void>
declare const book: (payload: string, signal: AbortSignal) => Promise<void>;
`
writeFileSync(join(folder, 'receiving.ts'), NAMES_OF_FRAGMENTS + receiving.map((code) => `{\n${code}}\n`).join(''))

const COMPILER = fileURLToPath(new URL('../../../node_modules/typescript/bin/tsc', import.meta.url))

/** Runs a program in the folder of the programs. Returns its output. */
async function run(...args: string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: folder })
  return stdout
}

describe('the programs in the documents', () => {
  it('compile', async () => {
    expect(await run(COMPILER, '-p', folder).catch((error) => error.stdout)).toBe('')
  })

  it.each(runnable.map((program, index) => [program.name, program, bundles[index] as string] as const))(
    '%s prints what it says',
    async (_, { code, output }, bundle) => {
      const runsForEver = code.includes('runWorker(') && !/until:|\.abort\(/.test(code)
      if (runsForEver) expect(await transcriptOf(bundle, output + CTRL_C, folder)).toBe(output + CTRL_C)
      else expect(await run(STEADY, bundle)).toBe(output)
    },
  )

  it.each(tests)('$name passes in Vitest', async ({ file }) => {
    const bundle = bundles[files.indexOf(file)] as string
    expect(await vitestLineOf(bundle, mkdtempSync(join(folder, 'test-')))).toMatch(/^ ✓/)
  })

  it.each(lessons)('%s shows the output of its commands', async (_, commands) => {
    expect(commands).not.toEqual([])
    const cwd = mkdtempSync(join(folder, 'lesson-'))
    for (const { file, output } of commands) {
      const bundle = bundles[files.indexOf(file)] as string
      const isTest = file.pathname.endsWith('.test.ts')
      expect(await (isTest ? vitestLineOf(bundle, cwd) : transcriptOf(bundle, output, cwd))).toBe(output)
    }
  })
})
