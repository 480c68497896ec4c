/** Node loads single files of RxJS, and bundlers its index. Either way a program must have one RxJS. */
import { cpSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { build as vite } from 'vite'
import { beforeAll, expect, inject, it } from 'vitest'
import { ESBUILD, manifest, ROOT, run } from '../../support/package/run.ts'
import { Project } from './project.ts'

export const PROGRAM = new URL('with-rxjs.mjs', import.meta.url)
/** The versions of the peer range, the newest last. */
export const VERSIONS: string[] = JSON.parse(
  await run(ROOT, ['npm', 'view', `rxjs@${manifest.peerDependencies.rxjs}`, 'version', '--json']),
).sort((one: string, other: string) => one.localeCompare(other, 'en', { numeric: true }))
const webpack = promisify(createRequire(join(inject('projects'), 'full/package.json'))('webpack'))

/** Makes `file` of the project's `main.mjs`. */
type Build = (project: Project, file: string) => Promise<unknown>

function withEsbuild(...flags: string[]): Build {
  return (project, file) => project.run(ESBUILD, 'main.mjs', '--platform=node', `--outfile=${file}`, ...flags)
}

function withVite(external: string[]): Build {
  return ({ folder }, file) =>
    vite({
      configFile: false,
      root: folder,
      logLevel: 'error',
      ssr: { noExternal: true },
      build: { ssr: 'main.mjs', rolldownOptions: { external, output: { dir: folder, entryFileNames: file } } },
    })
}

function withWebpack(externals: Record<string, string>): Build {
  return async ({ folder }, filename) => {
    const settings = { mode: 'production', target: 'node', optimization: { minimize: false }, externals }
    const stats = await webpack({
      ...settings,
      context: folder,
      entry: './main.mjs',
      output: { path: folder, filename },
    })
    expect(stats.compilation.errors).toEqual([])
  }
}

/** An `external` of Vite or webpack matches only the name itself, and no path below it. */
const SET_UPS: readonly [title: string, file: string, build: Build, flags?: string[]][] = [
  ['import', 'import.mjs', withEsbuild()],
  ['require', 'require.cjs', withEsbuild('--format=cjs')],
  ['require of the CommonJS copy', 'copy.cjs', withEsbuild('--format=cjs'), ['--no-experimental-require-module']],
  ['esbuild, as an ES module', 'esbuild.mjs', withEsbuild('--bundle', '--format=esm', '--minify')],
  ['esbuild, as CommonJS', 'esbuild.cjs', withEsbuild('--bundle')],
  [
    'esbuild, with its own conditions',
    'conditions.mjs',
    withEsbuild('--bundle', '--format=esm', '--conditions=es2015'),
  ],
  [
    'esbuild, with its own conditions and RxJS outside',
    'conditions-outside.mjs',
    withEsbuild('--bundle', '--format=esm', '--conditions=production', '--external:rxjs'),
  ],
  [
    'esbuild, with an alias for RxJS',
    'alias.cjs',
    withEsbuild('--bundle', '--alias:rxjs=./node_modules/rxjs/dist/esm'),
  ],
  ['Vite', 'vite.mjs', withVite([])],
  ['Vite, with RxJS outside', 'vite-outside.mjs', withVite(['rxjs'])],
  ['webpack', 'webpack.cjs', withWebpack({})],
  ['webpack, with RxJS outside', 'webpack-outside.cjs', withWebpack({ rxjs: 'commonjs rxjs' })],
]

export function testSetUps(version: string): void {
  const project = new Project()
  beforeAll(async () => {
    await project.install(inject('tarball'), `rxjs@${version}`)
    cpSync(PROGRAM, join(project.folder, 'main.mjs'))
  })

  it.each(SET_UPS)('a program has one RxJS with %s', async (_, file, build, flags = []) => {
    await build(project, file)
    expect(await project.run('node', ...flags, file)).toBe('one RxJS\n')
  })

  it('an import loads at most 90 files', async () => {
    const { files } = await project.watch('--input-type=module', '--eval', `import 'millrace'`)
    expect(files).toContain(join(project.folder, 'node_modules/rxjs/dist/cjs/internal/Observable.js'))
    expect(files.length).toBeLessThanOrEqual(90)
  })
}
