/**
 * Runs one service of `quiet.ts`. Says when the service has started, and then sends its bill.
 *
 * In a shared process, one library's busy loop would delay the timers of all others.
 */
import assert from 'node:assert/strict'
import { startService } from './bill.js'
import { type Entrant, serviceOf } from './services.js'

const entrant: Entrant = JSON.parse(process.argv[2] ?? assert.fail('the process needs an entrant'))
// This also ends the workers and the server.
process.once('disconnect', () => process.exit())
const measure = await startService(entrant.store, await serviceOf(entrant))
process.send?.('started')
process.send?.(await measure())
