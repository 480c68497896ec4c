// Not `prisma.config.js`, which Prisma 7 would read too.
import { defineConfig } from '@prisma/orm-postgres/config'
import { definePrismaConfig } from 'prisma/config'

// biome-ignore lint/style/noDefaultExport: Prisma reads the default export
export default definePrismaConfig({ orm: defineConfig({ contract: './contract.prisma' }) })
