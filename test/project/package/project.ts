/** A stranger's project: a folder outside the checkout, with only the packages that npm installs there. */
import { mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, inject } from 'vitest'
import { INSTALL, manifest, ROOT, type RunOptions, run } from '../../support/package/run.ts'

export const ENTRIES = Object.keys(manifest.exports)
  .filter((path) => !/\.json$|\*/.test(path))
  .map((path) => manifest.name + path.slice(1))

/** The entries that load without an optional package. */
export const BARE_ENTRIES = ENTRIES.filter((entry) => entry !== 'millrace/otel')

const LESSON = readFileSync(join(ROOT, 'docs/guide/2-life-of-a-message.md'), 'utf8')
const GUIDE_WORKER = /```js\n\/\/ kill-me\.mjs\n(.*?)```/s.exec(LESSON)?.[1] ?? ''

export class Project {
  readonly folder = mkdtempSync(join(inject('projects'), 'project-'))
  readonly #options: RunOptions

  constructor(options: RunOptions = {}) {
    this.#options = options
    this.write('package.json', '{}')
  }

  /** Makes a project with the packages of a shared install. It must install nothing more. */
  static sharing(install: 'bare' | 'full', options?: RunOptions): Project {
    const project = new Project(options)
    symlinkSync(join(inject('projects'), install, 'node_modules'), join(project.folder, 'node_modules'), 'junction')
    return project
  }

  write(file: string, text: string): void {
    writeFileSync(join(this.folder, file), text)
  }

  run(...command: string[]): Promise<string> {
    return run(this.folder, command, this.#options)
  }

  /** Runs Node. Returns its output, the loaded files, and the modules of Millrace in those files, such as `queue/enqueue.ts`. */
  async watch(...args: string[]): Promise<{ output: string; files: string[]; modules: string[] }> {
    const all = await this.run('node', `--require=${join(ROOT, 'test/project/package/list-files.cjs')}`, ...args)
    const end = all.lastIndexOf('\n')
    const files: string[] = JSON.parse(all.slice(end))
    // In a joined file, each module begins with its path.
    const modulesIn = (file: string) => readFileSync(file, 'utf8').match(/(?<=^\/\/(#region)? src\/)\S+\.ts$/gm) ?? []
    const modules = files.filter((file) => file.includes('/millrace/dist/')).flatMap(modulesIn)
    return { output: all.slice(0, end), files, modules }
  }

  async install(...packages: string[]): Promise<void> {
    await this.run(...INSTALL, ...packages)
  }

  /** Runs the worker of the guide until its first mails are sent, and then the command on its file. */
  async expectGuideToWork(): Promise<void> {
    this.write('worker.mjs', GUIDE_WORKER)
    const output = await run(this.folder, ['node', 'worker.mjs'], { ...this.#options, isWorker: true })
    const lines = output.trim().split('\n')
    expect(lines.toSorted()).toEqual(lines.map((_, n) => `sent mail ${n}`).toSorted())
    // Without `--no`, npx would fetch a package of that name if ours had no command.
    expect(await this.run('npx', '--no', '--', 'millrace', 'status', 'sqlite:mails.db')).toContain('mails')
    expect(await this.run('node_modules/.bin/millrace', '--version')).toBe(`${manifest.version}\n`)
  }
}
