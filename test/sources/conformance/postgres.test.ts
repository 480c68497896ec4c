import { postgresInTurn } from './postgres-in-turn.ts'
import { QUICK } from './runner.ts'

await postgresInTurn(QUICK)
