import { postgresInTurn } from './postgres-in-turn.ts'
import { THOROUGH } from './runner.ts'

await postgresInTurn(THOROUGH)
