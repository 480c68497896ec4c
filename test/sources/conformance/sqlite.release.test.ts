import { OF_ENGINE, QUICK } from './runner.ts'
import { onBetterSqlite, onNodeSqlite } from './sqlite.ts'

onNodeSqlite(OF_ENGINE)
onBetterSqlite((scenario) => !QUICK(scenario))
