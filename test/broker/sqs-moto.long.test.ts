import { randomUUID } from 'node:crypto'
import { devNull } from 'node:os'
import { expect, it, onTestFinished } from 'vitest'
import { isMissing, MOTO } from '../../scripts/programs.js'
import { MOTO_STOPS, motoRig, openSqs } from '../support/broker/rigs/sqs.ts'
import { runsPage } from './pages.real-time.ts'
import { runsPipelines } from './pipelines.real-time.ts'
import { keepsPromises } from './promises.real-time.ts'
import { passesSqsCases } from './sqs-cases.real-time.ts'
import { consumeInTrace, traceparent } from './traces.real-time.ts'

if (isMissing(MOTO)) it.skip('moto is not installed', () => {})
else {
  const { port } = await keepsPromises(motoRig, ['fifo'], MOTO_STOPS)
  passesSqsCases(port)
  runsPipelines(() => openSqs(port, `fifo-${randomUUID()}`))
  runsPage('docs/manual/sqs.md', async ({ name, code }) => {
    const queue = await openSqs(port, name)
    onTestFinished(queue.close)
    if (!code.includes('sendMessage')) await queue.send(['{"sku":"tea"}'])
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

  it('continues the trace of a request, and lets the handler reply to the queue in an attribute', async () => {
    const [{ client, url, broker, close }, replies] = [await openSqs(port, 'requests'), await openSqs(port, 'replies')]
    onTestFinished(() => close().then(replies.close))
    const text = (StringValue: string) => ({ DataType: 'String', StringValue })
    const xRay = 'Root=1-7e57ab1e-7e57ab1e7e57ab1e7e57ab1e'
    await client.sendMessage({
      QueueUrl: url,
      MessageBody: '21',
      MessageAttributes: { replyTo: text(replies.url), traceparent: text(traceparent) },
      MessageSystemAttributes: { AWSTraceHeader: text(xRay) },
    })
    await consumeInTrace(broker, ({ payload, headers, raw }) =>
      client.sendMessage({
        QueueUrl: headers['replyTo'],
        MessageBody: `${2 * payload} ${raw.Attributes.AWSTraceHeader}`,
      }),
    )
    expect(await client.receiveMessage({ QueueUrl: replies.url })).toMatchObject({ Messages: [{ Body: `42 ${xRay}` }] })
  })
}
