import { QUICK } from './runner.ts'
import { onBetterSqlite, onNodeSqlite } from './sqlite.ts'

onBetterSqlite(QUICK)
onNodeSqlite(QUICK)
