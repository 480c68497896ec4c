/** The compiler does not check the tests. So a test that expects no warning of some code would outlive that code, and always pass. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../../support/test-files.ts'
import { codeIn } from './files.ts'

const read = (files: string[]) => files.map((file) => readFileSync(join(ROOT, file), 'utf8')).join('\n')
const namesIn = (text: string, pattern: RegExp) => [...new Set(text.match(pattern))]

const CODE = /\bMILLRACE_[A-Z_]+/g
const tests = read([...codeIn('test'), ...codeIn('conformance')].filter((file) => !file.endsWith('.test-d.ts')))

it('each code of a warning that a test names exists', () => {
  const ofEnvironment = namesIn(tests, /(?<=env\[['`]|\$)MILLRACE_[A-Z_]+/g)
  const known = [...namesIn(read(codeIn('src')), CODE), ...ofEnvironment]
  expect(namesIn(tests, CODE).filter((code) => !known.includes(code))).toEqual([])
})

it('each cause of a warning that a test names exists', () => {
  const known = namesIn(read(codeIn('src')), /\b[a-z-]+(?='|: \{)/g)
  expect(namesIn(tests, /(?<=MILLRACE_[A-Z_]+:)[a-z-]+/g).filter((cause) => !known.includes(cause))).toEqual([])
})
