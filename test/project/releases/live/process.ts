/** Runs `children/program.mjs` on a release. */
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { inject } from 'vitest'
import { Child } from '../../../support/child.ts'

const PROGRAM = fileURLToPath(new URL('children/program.mjs', import.meta.url))

export function codeOf(release: string, folder = inject('releases')): string {
  return join(folder, release, 'bundle')
}

/** Loads entries of a release into this process, such as `workflow/index`. Fulfils with the exports of all. */
export async function importFrom(release: string, entries: readonly string[], folder?: string) {
  const urls = entries.map((entry) => pathToFileURL(join(codeOf(release, folder), `${entry}.js`)).href)
  return Object.assign({}, ...(await Promise.all(urls.map((url) => import(url)))))
}

/** A process of a release on one store. `folder` is that of `buildReleases`, by default from the global set-up. */
export class Process {
  readonly #child: Child<{ number: number; result?: unknown; error?: object }>
  #asked = 0

  constructor(release: string, { url }: { readonly url: string }, folder?: string) {
    this.#child = new Child(PROGRAM, [codeOf(release, folder), url])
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
