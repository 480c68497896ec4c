import { startStores } from '../../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { isAtAnEnd, isInGate, testParts } from './parts.ts'

ignoreStalls()

const { written } = await startStores({ withPostgres: true })

testParts(written, (row) => isAtAnEnd(row) && !isInGate(row))
