import { QUICK } from './runner.ts'
import { sqliteConformance } from './sqlite.ts'

sqliteConformance(QUICK)
