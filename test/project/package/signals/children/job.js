// A queue with one job, which lasts until the test writes the file `finish`.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'

export const jobs = new Queue('jobs', { backend: memoryBackend() })

export async function untilFinish(signal) {
  while (!existsSync(join(process.env.TEST_FOLDER, 'finish'))) await setTimeout(20, undefined, { signal })
}

export async function work(options) {
  await jobs.enqueue('job')
  const handler = ({ signal }) => {
    console.log('working')
    return untilFinish(signal)
  }
  const { acked, released } = await jobs.runWorker(handler, { drainMs: 3_600_000, ...options })
  console.log(`acked ${acked}, released ${released}`)
}
