import { postgresInTurn } from './postgres-in-turn.js'
import { THOROUGH } from './runner.js'

await postgresInTurn(THOROUGH)
