/** Builds the releases from the history of this repository, and runs `program.mjs` on them. */
import { mkdirSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Child } from '../../support/child.js'
import { buildRelease, ROOT } from './build-release.js'

const PROGRAM = fileURLToPath(new URL('program.mjs', import.meta.url))

export const OLDEST = '6f59bc4'
/** The releases that have today's formats. */
export const SAME_FORMAT = ['57a0385']
export const TODAY = 'today'

export function distOf(release: string): string {
  return join(release === TODAY ? ROOT : join(tmpdir(), release), 'dist')
}

/** The global set-up of Vitest. */
export function setup(): void {
  for (const release of [OLDEST, ...SAME_FORMAT]) {
    const cwd = join(tmpdir(), release)
    mkdirSync(cwd)
    buildRelease(release, cwd)
  }
}

/** A process of a release on one store. */
export class Process {
  readonly #child: Child<{ number: number; result?: unknown; error?: object }>
  #asked = 0

  constructor(release: string, { url }: { readonly url: string }) {
    this.#child = new Child(PROGRAM, [distOf(release), url])
  }

  async ask(task: string, ...args: unknown[]) {
    const number = ++this.#asked
    this.#child.tell({ number, task, args })
    const { result, error } = await this.#child.hear((said) => said.number === number)
    if (error) throw Object.assign(new Error(), error)
    return result
  }

  kill(): Promise<void> {
    return this.#child.kill()
  }
}
