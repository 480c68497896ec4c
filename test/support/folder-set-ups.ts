/** A global set-up of Vitest: runs the `global-setup.ts` of each folder, if the run has a test file in or below that folder. */
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { TestProject } from 'vitest/node'

type SetUp = { setup(project: TestProject): Promise<void> }

export async function setup(project: TestProject): Promise<void> {
  const folders = new Set(project.vitest.state.getPaths().map(dirname))
  for (const folder of folders) if (folder !== project.config.root) folders.add(dirname(folder))
  const files = [...folders].map((folder) => join(folder, 'global-setup.ts')).filter(existsSync)
  for (const file of files) await (await project.import<SetUp>(file)).setup(project)
}
