import { randomUUID } from 'node:crypto'
import { devNull } from 'node:os'
import { it, onTestFinished } from 'vitest'
import { isMissing, MOTO } from '../../scripts/programs.js'
import { runsPage } from './pages.system.js'
import { runsPipelines } from './pipelines.system.js'
import { keepsPromises } from './promises.system.js'
import { MOTO_STOPS, motoRig, openSqs } from './rigs/sqs.js'
import { passesSqsCases } from './sqs-cases.system.js'

if (isMissing(MOTO)) it.skip('moto is not installed', () => {})
else {
  const { port } = await keepsPromises(motoRig, ['fifo'], MOTO_STOPS)
  passesSqsCases(port)
  runsPipelines(() => openSqs(port, `fifo-${randomUUID()}`))
  runsPage('docs/manual/sqs.md', async ({ name, code }) => {
    const queue = await openSqs(port, name)
    onTestFinished(queue.close)
    if (code.includes('SIGTERM')) await queue.send(['{"sku":"tea"}'])
    // The SDK takes its host from the URL of the queue. With all of these, it asks no address but the emulator's.
    const endpoint = `http://127.0.0.1:${port}`
    return {
      QUEUE_URL: endpoint + new URL(queue.url).pathname,
      AWS_ENDPOINT_URL: endpoint,
      AWS_ACCESS_KEY_ID: 'test',
      AWS_SECRET_ACCESS_KEY: 'test',
      AWS_REGION: 'us-east-1',
      AWS_DEFAULTS_MODE: 'standard',
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_CONFIG_FILE: devNull,
      AWS_SHARED_CREDENTIALS_FILE: devNull,
    }
  })
}
