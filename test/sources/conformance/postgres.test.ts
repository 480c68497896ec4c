import { postgresInTurn } from './postgres-in-turn.js'
import { QUICK } from './runner.js'

await postgresInTurn(QUICK)
