import { postgresSideBySide } from './postgres-side-by-side.ts'
import { OF_STORE } from './runner.ts'

await postgresSideBySide((scenario) => OF_STORE(scenario) && scenario.waits)
