/** Types the commands of a page into a shell, in an empty folder. The tarball stands for the git URL, which git.release.test.ts covers. */
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, inject, it } from 'vitest'
import { blocksOf } from '../../support/examples/document-code.ts'
import { ROOT, run } from '../../support/package/run.ts'
import { Project } from './project.ts'

const CLONE = 'git+file:///path/to/millrace'
const read = (page: string) => readFileSync(join(ROOT, page), 'utf8')

describe('in an empty folder', () => {
  /** Saves the files of the page, and runs its block of commands that installs Millrace. `output` is that of the last command. */
  async function follow(page: string): Promise<{ project: Project; output: string }> {
    const project = new Project({ env: { npm_config_prefer_offline: 'true', npm_config_audit: 'false' } })
    rmSync(join(project.folder, 'package.json'))
    const files = blocksOf(page, 'ts').filter((code) => code.startsWith('// '))
    for (const code of files) project.write(code.slice('// '.length, code.indexOf('\n')), code)
    const commands = blocksOf(page, 'sh').find((block) => block.includes(CLONE)) as string
    let output = ''
    for (const command of commands.replace(CLONE, inject('tarball')).trim().split('\n')) {
      const isWorker = command.startsWith('node ')
      if (isWorker) output = await run(project.folder, ['sh', '-c', `exec ${command}`], { isWorker })
      else output = await project.run('sh', '-c', command)
    }
    return { project, output }
  }

  it("the README's first worker ships its orders, and exits with 0 at SIGTERM", async () => {
    const readme = read('README.md')
    const { output } = await follow(readme)
    expect(output).toMatch(/^shipped tea\nshipped rice\n(shipped salt and oil\n)?$/)
  })

  it("the guide's first program prints what it says", async () => {
    const lesson = read('docs/guide/1-first-queue.md')
    const { project } = await follow(lesson)
    const [, command, output] = /^\$ (.+)\n([^$]+)/.exec(blocksOf(lesson, 'console')[0])
    expect(await project.run('sh', '-c', command)).toBe(output)
  })
})
