import { postgresSideBySide } from './postgres-side-by-side.ts'
import { DRIVER_WAITS } from './runner.ts'

await postgresSideBySide(DRIVER_WAITS)
