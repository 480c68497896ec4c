// The client of Prisma 8, as `prisma orm init` sets it up.
import postgres from '@prisma/orm-postgres/runtime'
import { contractFromJson } from '@prisma/orm-postgres/static'
import json from './contract.json' with { type: 'json' }

/** @type {import('./contract.js').Contract} */
const contract = contractFromJson(json)

export const db = postgres({ contract, url: String(process.env.DATABASE_URL) })
