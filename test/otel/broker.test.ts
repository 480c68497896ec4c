import { trace } from '@opentelemetry/api'
import { collect, mergeMap, pipe } from 'millrace'
import { type Broker, brokerSource } from 'millrace/broker'
import { openTelemetry } from 'millrace/otel'
import { expect, it } from 'vitest'
import { startSdk } from '../support/otel/sdk.ts'

const TRACE = '0af7651916cd43dd8448eb211c80319c'

it("a handler continues the trace in the header of a broker's message", async () => {
  startSdk()
  const headers = { traceparent: `00-${TRACE}-b7ad6b7169203331-01` }
  const messages = [{ id: 'a', receipt: 'a', bytes: Buffer.from('1'), headers }]
  const broker: Broker<string> = { receive: () => messages.splice(0), ack() {}, release() {}, extend() {} }
  const orders = brokerSource('orders', broker, { middleware: [openTelemetry()], until: 'empty' })
  const activeTrace = () => trace.getActiveSpan()?.spanContext().traceId

  expect(await collect(pipe(orders, mergeMap(activeTrace, 1)))).toEqual([TRACE])
})
