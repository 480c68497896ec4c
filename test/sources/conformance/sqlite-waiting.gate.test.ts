import { DRIVER_WAITS } from './runner.ts'
import { onNodeSqlite } from './sqlite.ts'

onNodeSqlite(DRIVER_WAITS)
