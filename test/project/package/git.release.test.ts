import { pathToFileURL } from 'node:url'
import { it } from 'vitest'
import { ROOT } from '../../support/package/run.ts'
import { Project } from './project.ts'

/** `false` is the program that always fails. */
const NO_COMPILER = { CC: 'false', CXX: 'false', MAKE: 'false', NODE_GYP_FORCE_PYTHON: 'false' }

/** Commits the working tree to a repository of its own, so that the history of the checkout does not matter. */
async function commitWorkingTree(): Promise<string> {
  const repository = new Project()
  const git = ['git', `--git-dir=${repository.folder}/millrace.git`]
  const settings = ['user.name=test', 'user.email=', 'commit.gpgSign=false'].flatMap((each) => ['-c', each])
  await repository.run(...git, 'init', '--bare')
  await repository.run(...git, `--work-tree=${ROOT}`, 'add', '--all')
  await repository.run(...git, `--work-tree=${ROOT}`, ...settings, 'commit', '--quiet', '--message=The working tree')
  return `git+${pathToFileURL(`${repository.folder}/millrace.git`)}`
}

it('installs from a git URL without a compiler, and runs the worker of the guide and the command', async () => {
  const project = new Project({ env: NO_COMPILER })
  project.write('.npmrc', 'allow-git=root\n')
  await project.install(await commitWorkingTree(), 'rxjs')
  await project.expectGuideToWork()
})
