import { installCopy } from '../frameworks/application.real-time.ts'
import type { Project } from '../project.ts'

const node = process.execPath
/** Prisma 7 would download its engine for migrations, which `generate` does not need. Both packages name their command `prisma`. */
const PRISMA_7 = [
  'env',
  'CHECKPOINT_DISABLE=1',
  `PRISMA_SCHEMA_ENGINE_BINARY=${node}`,
  node,
  'node_modules/prisma7/build/index.js',
]

/** Installs the ORMs outside the checkout, and generates the contract of Prisma 8 and the client of Prisma 7. */
export async function installOrms(): Promise<Project> {
  const project = await installCopy('test/project/package/orms/project')
  await project.run(...PRISMA_7, 'generate')
  await project.run(node, 'node_modules/prisma/dist/prisma.js', 'contract', 'emit', '--config', 'prisma/config.js')
  return project
}

/** Generates Prisma's client for SQLite, and compiles the adapter's own better-sqlite3, whose package has no binary. */
export async function prepareSqlite(project: Project): Promise<void> {
  await project.run(...PRISMA_7, 'generate', '--schema', 'children/schema.prisma')
  const folder = 'node_modules/@prisma/adapter-better-sqlite3/node_modules/better-sqlite3'
  await project.run('env', 'CFLAGS=-O0', 'CXXFLAGS=-O0', 'npm', '--prefix', folder, 'run', 'build-release')
}
