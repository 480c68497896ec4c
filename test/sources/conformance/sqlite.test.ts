import { QUICK } from './runner.js'
import { sqliteConformance } from './sqlite.js'

sqliteConformance(QUICK)
