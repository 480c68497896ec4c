import { THOROUGH } from './runner.js'
import { sqliteConformance } from './sqlite.js'

sqliteConformance(THOROUGH)
