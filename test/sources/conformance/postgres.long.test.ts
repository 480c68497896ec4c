import { postgresInTurn } from './postgres-in-turn.ts'
import { OF_STORE } from './runner.ts'

await postgresInTurn((scenario) => OF_STORE(scenario) && !scenario.waits)
