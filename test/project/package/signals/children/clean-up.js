// After the signal, this program starts an endless worker by mistake, and a finite one as a part of its clean-up.
import './slow-time.js'
import { mergeMap, runWorker } from 'millrace'
import { jobs, untilFinish } from './job.js'

const worker = jobs.runWorker(() => {})
// Millrace gives SIGTERM back to Node when the work has ended.
process.on('removeListener', (name) => name === 'SIGTERM' && console.log('stopped'))
console.log('working')
await worker
await untilFinish()
await jobs.enqueue('last')
const endless = await jobs.runWorker(() => {})
const finite = await runWorker(jobs.source({ until: 'empty' }).pipe(mergeMap(() => {}, 1)))
console.log(`endless ${endless.acked}, finite ${finite.acked}`)
