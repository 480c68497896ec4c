// After the signal, this program starts an endless worker by mistake, and a finite one as a part of its clean-up.
import './slow-time.js'
import { mergeMap, runWorker } from 'millrace'
import { jobs, untilFinish } from './job.js'

const worker = jobs.runWorker(() => {})
console.log('working')
await worker
console.log('cleaning up')
await untilFinish()
await jobs.enqueue('last')
const endless = await jobs.runWorker(() => {})
const finite = await runWorker(jobs.source({ until: 'empty' }).pipe(mergeMap(() => {}, 1)))
console.log(`endless ${endless.acked}, finite ${finite.acked}`)
