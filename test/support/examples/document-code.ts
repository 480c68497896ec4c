/** The TypeScript in the documents: each block is a whole program. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { afterAll } from 'vitest'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

/** Only the long tests install these clients. */
const NEEDS_BROKER = /from '(amqplib|@aws-sdk\/|@nats-io\/)/

export interface Program {
  /** Its document and its number there, such as `failures-2`. */
  readonly name: string
  readonly code: string
  /** The expected output, from the comments behind its calls of `console.log`. */
  readonly output: string
  /** Its file, in a folder in which `millrace` means this source tree. */
  readonly file: URL
}

/**
 * Writes the programs of these documents to a new folder. Removes it after the tests.
 *
 * @param withBrokers Takes the programs that need the client of a broker, instead of the others.
 */
export function writePrograms(
  documents: readonly string[],
  { withBrokers = false } = {},
): { folder: string; programs: Program[] } {
  const parent = mkdtempSync(join(tmpdir(), 'millrace-documents-'))
  afterAll(() => rmSync(parent, { recursive: true, force: true }))
  symlinkSync(join(ROOT, 'node_modules'), join(parent, 'node_modules'), 'junction')
  const folder = withBrokers ? join(parent, 'brokers') : parent
  if (withBrokers) {
    mkdirSync(folder)
    symlinkSync(join(ROOT, 'test/support/clients/node_modules'), join(folder, 'node_modules'), 'junction')
  }
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(compilerSettings()))
  const programs = documents.flatMap((document) =>
    blocksOf(readFileSync(join(ROOT, document), 'utf8'), 'ts').flatMap((code, index) => {
      if (NEEDS_BROKER.test(code) !== withBrokers) return []
      const name = `${basename(document, '.md')}-${index + 1}`
      writeFileSync(join(folder, `${name}.ts`), code)
      return { name, code, output: outputOf(code), file: pathToFileURL(join(folder, `${name}.ts`)) }
    }),
  )
  return { folder, programs }
}

export function blocksOf(document: string, language: string): string[] {
  const blocks = [...document.matchAll(/^```(\w+)\n(.*?)^```$/gms)]
  return blocks.filter(([, named]) => named === language).map(([, , code = '']) => code)
}

export function outputOf(code: string): string {
  return [...code.matchAll(/console\.log\(.*\/\/ (.*)$/gm)].map(([, line]) => `${line}\n`).join('')
}

/** Makes `millrace` mean this source tree. */
export function compilerSettings() {
  return { extends: join(ROOT, 'tsconfig.json'), include: ['*.ts'] }
}
