import { readFileSync } from 'node:fs'

const { paths } = JSON.parse(readFileSync(new URL('../../tsconfig.json', import.meta.url), 'utf8')).compilerOptions

/** Each entry point, such as `millrace/redis`, with the path of its source from the root. */
export const ENTRY_FILES = Object.entries<[string]>(paths).map(([entry, [file]]) => [entry, file] as const)

/** The flag of Node with which `millrace` means those sources. */
export const FROM_SOURCES = `--import=${new URL('../../scripts/from-sources.ts', import.meta.url)}`
