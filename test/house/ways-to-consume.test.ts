/** In the editor and in the reference, a reader who meets any way to consume finds the way to `runWorker`. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../../site/page.js'
import { inTiers, TIERS } from '../../site/reference/tiers.js'

const read = (file: string) => readFileSync(join(ROOT, 'src', file), 'utf8')

const METHODS = ['runWorker', 'source', 'receive', 'tryReceive', 'take', 'tryTake', 'work']
const SINKS = ['runWorker', 'run', 'consume', 'drain', 'collect', 'forEach', 'toQueue', 'toReadable']

/** The doc comment of each overload, in one line. */
function commentsOf(name: string, file: string): string[] {
  const documented = read(file).matchAll(/\/\*\*(.*?)\*\/\s*(?:export |async |function )*(\w*)/gs)
  return [...documented].filter((match) => match[2] === name).map(([, text]) => text.replaceAll(/\n *\*/g, ''))
}

it.each([
  ...METHODS.map((name) => [name, 'queue.ts']),
  ...SINKS.map((name) => [name, `sinks/${name.replace(/[A-Z]/, '-$&').toLowerCase()}.ts`]),
])('%s in %s says when to use it, and sends a service to runWorker', (name, file) => {
  const advice = name === 'runWorker' ? /Use it for a service/ : /Use it .*For a service, [^.]*`(queue\.)?runWorker`/
  const comments = commentsOf(name, file)
  expect(comments).not.toEqual([])
  for (const comment of comments) expect(comment).toMatch(advice)
})

it('each name in a tier of the reference is an export', async () => {
  const types = [...read('index.ts').matchAll(/export type \{(.*?)\}/gs)].flatMap(([, list]) => list.match(/\w+/g))
  const exported = [...Object.keys(await import('millrace')), ...types]
  const names = Object.values(TIERS).flatMap((tier) => tier.split(' '))
  expect(names.filter((name) => !exported.includes(name))).toEqual([])
})

it('a page of the reference begins with runWorker and its options, and keeps all other names', () => {
  const { sorted } = inTiers(['Backoff', 'run', 'RunWorkerOptions', 'runWorker'].map((name) => ({ name })))
  expect(sorted.map(({ name }) => name)).toEqual(['runWorker', 'RunWorkerOptions', 'run', 'Backoff'])
})
