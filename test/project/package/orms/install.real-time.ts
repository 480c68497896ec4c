import { installCopy } from '../frameworks/application.real-time.ts'
import type { Project } from '../project.ts'

/** Installs the ORMs outside the checkout, and generates the contract of Prisma 8 and the client of Prisma 7. */
export async function installOrms(): Promise<Project> {
  const [project, node] = [await installCopy('test/project/package/orms/project'), process.execPath]
  // Prisma 7 would download its engine for migrations, which `generate` does not need.
  const offline = ['CHECKPOINT_DISABLE=1', `PRISMA_SCHEMA_ENGINE_BINARY=${node}`]
  // Both packages name their command `prisma`.
  await project.run('env', ...offline, node, 'node_modules/prisma7/build/index.js', 'generate')
  await project.run(node, 'node_modules/prisma/dist/prisma.js', 'contract', 'emit', '--config', 'prisma/config.js')
  return project
}
