import { postgresSideBySide } from './postgres-side-by-side.ts'
import { OF_ENGINE } from './runner.ts'

await postgresSideBySide(OF_ENGINE)
