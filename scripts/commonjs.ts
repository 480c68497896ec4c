/**
 * The last step of a build. Copies the library to `dist/commonjs`, for loaders that cannot `require` an ES module, such as Jest.
 *
 * Node and bundlers do not load the copy: docs/decisions/0022-commonjs.md.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build, transform } from 'esbuild'

const ROOT = fileURLToPath(new URL('..', import.meta.url))

function append(path: string, text: string): void {
  mkdirSync(dirname(join(ROOT, path)), { recursive: true })
  writeFileSync(join(ROOT, path), text, { flag: 'a' })
}

/** Hono has no CommonJS build, and its adapter imports it. So the copy holds the code of both. */
async function withHono(text: string): Promise<string> {
  const packages = ['hono', '@hono/node-server']
  if (!packages.some((name) => text.includes(`from "${name}`))) return text
  const licences = packages.map((name) => readFileSync(join(ROOT, 'node_modules', name, 'LICENSE'), 'utf8'))
  const { outputFiles } = await build({
    stdin: { contents: text, resolveDir: ROOT },
    bundle: true,
    format: 'esm',
    platform: 'node',
    write: false,
    banner: { js: `/*! This file has code of ${packages.join(' and ')}.\n\n${licences.join('\n')}*/` },
    plugins: [
      {
        name: 'only-hono',
        setup: ({ onResolve }) =>
          onResolve({ filter: /./ }, ({ path, importer }) =>
            importer === '<stdin>' && !/^@?hono\b/.test(path) ? { external: true } : undefined,
          ),
      },
    ],
  })
  return String(outputFiles[0]?.text)
}

/** The copy requires `rxjs` itself, so that a mock or a mapping of Jest holds for Millrace too. */
async function toCommonJs(text: string): Promise<string> {
  const { code } = await transform(text.replaceAll('from "millrace/internal/rxjs"', 'from "rxjs"'), {
    format: 'cjs',
    banner: '"use strict";',
    // Jest refuses `import()` without a flag of Node.
    supported: { 'dynamic-import': false },
    // The library only passes it to `createRequire`, which also takes a path.
    define: { 'import.meta.url': '__filename' },
  })
  return code
}

async function copy(file: string): Promise<void> {
  const isShared = dirname(file) === 'texts'
  const text = isShared
    ? `module.exports = require('../../texts/${basename(file)}')\n`
    : readFileSync(join(ROOT, 'dist', file), 'utf8')
  append(join('dist/commonjs', file), file.endsWith('.js') ? await toCommonJs(await withHono(text)) : text)
}

const files = readdirSync(join(ROOT, 'dist'), { recursive: true, encoding: 'utf8' })
await Promise.all(files.filter((file) => /\.c?js$/.test(file) && !/^(internal|cli|joined.cli)\b/.test(file)).map(copy))
append('dist/commonjs/package.json', '{ "type": "commonjs", "sideEffects": false }\n')

const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
for (const entry of Object.values<string | { require?: string; default: string }>(manifest.exports)) {
  if (typeof entry === 'string' || !entry.require) continue
  const original = posix.relative(posix.dirname(entry.require), entry.default)
  // With a second set of declarations, a `Queue` of one build would not be assignable to a `Queue` of the other.
  const types = `// @ts-ignore: with "module": "node16", CommonJS may not import an ES module.\nexport * from '${original}'\n`
  append(entry.require.replace(/js$/, 'd.ts'), types)
}
