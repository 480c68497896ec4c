/** Asks the language service of TypeScript 5, which editors run, about a program that uses the installed package. */
import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { Project } from './project.ts'

const PROGRAM = `
  import { type Backend, Queue } from 'millrace'
  import { type Claim, DEFAULT_SETTINGS, MAX_PRIORITY, type QueueDriver } from 'millrace/driver'
  import { Workflow } from 'millrace/workflow'
  export function use(backend: Backend, driver: QueueDriver, claim: Claim) {
    void new Queue('mails', { backend, maxDeliveries: 3 }).enqueue([claim.id, DEFAULT_SETTINGS, MAX_PRIORITY])
    void new Workflow('checkout', { backend }).start(null)
    void driver.sweep(1)
  }`

const project = Project.sharing('full')
const ts = createRequire(join(project.folder, 'package.json'))('typescript')

describe.each(['main.mts', 'main.cts'])('in %s', (name) => {
  const file = join(project.folder, name)
  project.write(name, PROGRAM)
  const editor = ts.createLanguageService({
    ...ts.sys,
    useCaseSensitiveFileNames: () => true,
    getCompilationSettings: () => ({ module: ts.ModuleKind.NodeNext, strict: true, types: [] }),
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    getScriptFileNames: () => [file],
    getScriptVersion: () => '1',
    getScriptSnapshot: (path: string) => ts.ScriptSnapshot.fromString(readFileSync(path, 'utf8')),
  })

  it.each(['enqueue', 'maxDeliveries', 'start', 'sweep'])('the definition of %s stands below its comment', (word) => {
    const position = PROGRAM.indexOf(word)
    const [{ fileName, contextSpan }] = editor.getDefinitionAtPosition(file, position)
    const above = readFileSync(fileName, 'utf8').slice(0, contextSpan.start)
    const [firstLine] = ts.displayPartsToString(editor.getQuickInfoAtPosition(file, position).documentation).split('\n')

    expect(fileName).toContain('node_modules/millrace/dist/')
    expect(firstLine).toMatch(/^[A-Z]\w+ .{10}/)
    expect(above.slice(above.lastIndexOf('/**'))).toContain(firstLine)
  })
})

it('ships no source, no tool of the site, and no declaration of an inner module', () => {
  const files = readdirSync(join(project.folder, 'node_modules/millrace'), { recursive: true, encoding: 'utf8' })
  expect(files).toContain('dist/cli/main.js')
  expect(files.filter((file) => /^(src|site)\b|^dist\/cli\/.*\.d\.ts$/.test(file))).toEqual([])
})
