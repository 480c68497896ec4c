import { OF_STORE } from './runner.ts'
import { onNodeSqlite } from './sqlite.ts'

onNodeSqlite(OF_STORE)
