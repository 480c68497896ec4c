/** Reads the doc comments that TypeDoc does not see, because their declarations are not exported. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { ROOT } from '../page.ts'

export function parse(path: string): ts.SourceFile {
  return ts.createSourceFile(path, readFileSync(join(ROOT, path), 'utf8'), ts.ScriptTarget.Latest, true)
}

/** The text of the doc comment in a piece of source, or `''`. */
export function commentIn(source: string): string {
  const [, text = ''] = /.*\/\*\*(.*?)\*\//s.exec(source) ?? []
  return text.replaceAll(/^\s*\* ?/gm, '').trim()
}
