import { WAITING } from './runner.js'
import { sqliteConformance } from './sqlite.js'

sqliteConformance(WAITING)
