import { THOROUGH } from './runner.ts'
import { sqliteConformance } from './sqlite.ts'

sqliteConformance(THOROUGH)
