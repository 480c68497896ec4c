import { OF_STORE, WAITING } from './runner.ts'
import { onNodeSqlite } from './sqlite.ts'

onNodeSqlite((scenario) => OF_STORE(scenario) && WAITING(scenario))
