/** Runs the code of the manual. The first line of each block is a comment with its file, or with the command that starts it. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { manifest, ROOT } from '../../../support/package/run.ts'
import { useBrowser } from '../../../support/page/tab.real-time.ts'
import type { Project } from '../project.ts'
import { Application, installCopy } from './application.real-time.ts'

const CLI = 'node_modules/millrace/dist/cli/main.js'
const { newTab } = useBrowser()
const read = (path: string) => readFileSync(join(ROOT, path), 'utf8')
const blocks = [...read('docs/manual/frameworks.md').matchAll(/^```\w+\n\/\/ (.*?)\n(.*?)^```$/gms)].map(
  ([, head = '', code = '']) => ({ command: head.split(' '), file: head.replace(/.* /, ''), code }),
)
const excerpts = blocks.filter(({ file }) => file.startsWith('examples/'))
const recipes = blocks.filter((block) => !excerpts.includes(block))

let project: Project

beforeAll(async () => {
  project = await installCopy('test/project/package/frameworks/recipes')
  for (const { file, code } of recipes) project.write(file, code)
})

/** No install script has run, so Bun and Deno are still in the packages for this platform. */
function pathOf(program: string): string {
  if (program === 'node') return process.execPath
  const scope = join(project.folder, 'node_modules', program === 'bun' ? '@oven' : '@deno')
  return join(scope, readdirSync(scope)[0] as string, program === 'bun' ? 'bin/bun' : 'deno')
}

it.each(['express', 'fastify', 'bun', 'deno'])('%s enqueues, shows the page, and drains at SIGTERM', async (name) => {
  const [program = '', ...args] = recipes.find(({ file }) => file === `${name}.js`)?.command ?? []
  const app = await Application.of(project)
  const server = await app.serve(pathOf(program), ...args)
  await app.postMail('ada@example.com')
  await app.expectPageToWork(await newTab(app.url))
  await app.postMail('bob@example.com')
  await app.expectStopToDrain(server, 'bob@example.com', 0)
})

it('the CLI starts on Deno, and reads a store', async () => {
  const { redis } = await Application.of(project)
  const millrace = (...args: string[]) =>
    project.run(pathOf('deno'), 'run', '--allow-net', '--allow-env', '--allow-read', '--allow-sys', CLI, ...args)
  expect(await millrace('--version')).toBe(`${manifest.version}\n`)
  await millrace('enqueue', redis.url, 'mails', '1', '--create', '--delay', '1h30m')
  expect(JSON.parse(await millrace('status', redis.url, '--json'))).toMatchObject([{ queue: 'mails', delayed: 1 }])
})

it.each([
  ['bun', []],
  ['deno', ['run', '--allow-read', '--allow-env', '--allow-sys']],
])('%s gives require and import the same copy, and has one RxJS', async (program, args) => {
  const code = `import('millrace').then(({ Queue }) => console.log(String(Queue === require('millrace').Queue)))`
  project.write('both.cjs', code)
  expect(await project.run(pathOf(program), ...args, 'both.cjs')).toBe('true\n')

  const imports = `import { Queue } from 'millrace'; import { memoryBackend } from 'millrace/memory'; import { Observable } from 'rxjs'`
  const isOne = `new Queue('mails', { backend: memoryBackend() }).source() instanceof Observable`
  project.write('one.mjs', `${imports}; console.log(String(${isOne}))`)
  expect(await project.run(pathOf(program), ...args, 'one.mjs')).toBe('true\n')
})

it.each([
  ['node', []],
  ['deno', ['run', '--allow-read', '--allow-env', '--allow-sys']],
])('on %s no run has the async context of the request that has first imported Millrace', async (program, args) => {
  project.write(
    'lazy.mjs',
    `import { AsyncLocalStorage } from 'node:async_hooks'
    const user = new AsyncLocalStorage()
    const load = () => Promise.all([import('millrace/workflow'), import('millrace/memory')])
    const [{ Workflow }, { memoryBackend }] = await user.run('ada', load)
    const backend = memoryBackend()
    const workflow = new Workflow('who', { backend })
    workflow.work((run) => run.do('look', () => user.getStore() ?? 'nobody')).catch(() => {})
    console.log((await workflow.outcome((await workflow.start(null)).id)).result)
    await backend.close()`,
  )
  expect(await project.run(pathOf(program), ...args, 'lazy.mjs')).toBe('nobody\n')
})

it.each(excerpts)('the manual quotes $file as it is', ({ file, code }) => {
  const unindented = (text: string) => text.replaceAll(/^ +/gm, '')
  expect(unindented(read(file))).toContain(unindented(code))
})
