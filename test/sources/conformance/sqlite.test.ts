import { NOT_WAITING } from './runner.js'
import { sqliteConformance } from './sqlite.js'

sqliteConformance(NOT_WAITING)
