import { WAITING } from './runner.ts'
import { sqliteConformance } from './sqlite.ts'

sqliteConformance(WAITING)
