import { installCopy } from '../frameworks/application.real-time.js'
import type { Project } from '../project.js'

/** Installs the ORMs outside the checkout, and generates Prisma's client. */
export async function installOrms(): Promise<Project> {
  const [project, node] = [await installCopy('test/project/package/orms/project'), process.execPath]
  // Prisma would download its engine for migrations, which `generate` does not need.
  const offline = ['CHECKPOINT_DISABLE=1', `PRISMA_SCHEMA_ENGINE_BINARY=${node}`]
  await project.run('env', ...offline, node, 'node_modules/.bin/prisma', 'generate')
  return project
}
