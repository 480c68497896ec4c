/**
 * Provides the static files of the dashboard's web UI to `dispatcher.ts`. In the repository, esbuild bundles them from
 * `src/page` at first use. The build replaces this module with one that contains the finished files, so the published
 * package needs no esbuild, reads no files and can be bundled.
 */
import { readFile } from 'node:fs/promises'
import { extname } from 'node:path'
import { fileURLToPath } from 'node:url'

export interface PageFile {
  readonly contentType: string
  readonly body: string
}

const FOLDER = new URL('../../page/', import.meta.url)
const LICENCES = { Preact: 'preact', uPlot: 'uplot', 'Preact Signals': '@preact/signals' }

let files: Promise<Readonly<Record<string, PageFile>>> | undefined

/** Resolves to the files by path, such as `/` and `/page.js`. They refer to each other by relative URLs. */
export function pageFiles(): Promise<Readonly<Record<string, PageFile>>> {
  files ??= bundlePage()
  return files
}

async function bundlePage(): Promise<Record<string, PageFile>> {
  const { build } = await import('esbuild')
  const { outputFiles } = await build({
    absWorkingDir: fileURLToPath(FOLDER),
    entryPoints: ['main.tsx', 'styles/main.css'],
    outdir: 'out',
    write: false,
    bundle: true,
    minify: true,
    format: 'esm',
    target: 'es2022',
    banner: { js: await licences() },
  })
  const output = (extension: string) => outputFiles.find(({ path }) => extname(path) === extension)?.text ?? ''
  return {
    '/': file('text/html', await read('index.html')),
    '/page.js': file('text/javascript', output('.js')),
    '/page.css': file('text/css', output('.css')),
    '/icon.svg': file('image/svg+xml', await read('icon.svg')),
  }
}

async function licences(): Promise<string> {
  const notices = Object.entries(LICENCES).map(
    async ([title, name]) => `/*! ${title}\n\n${await read(`../../node_modules/${name}/LICENSE`)}*/`,
  )
  return (await Promise.all(notices)).join('\n')
}

function read(path: string): Promise<string> {
  return readFile(new URL(path, FOLDER), 'utf8')
}

function file(type: string, body: string): PageFile {
  return { contentType: `${type}; charset=utf-8`, body }
}
