import { Queue } from 'millrace'
import { openTelemetry } from 'millrace/otel'
import { describe, expect, it } from 'vitest'
import { served } from '../support/http/client.ts'
import { backendOfTest } from '../support/middleware/kit.ts'
import { parentOf, startSdk, tracesOf } from '../support/otel/sdk.ts'

const TRACE = '0af7651916cd43dd8448eb211c80319c'
const TRACEPARENT = `00-${TRACE}-b7ad6b7169203331-01`

describe('a trace crosses', () => {
  it('HTTP: the context that a client has pushed stays, and a client that receives gets it', async () => {
    const { spans, all: ended } = startSdk()
    const orders = new Queue('orders', { backend: backendOfTest(), middleware: [openTelemetry()] })
    const { call, receive } = await served(orders)
    for (const payload of [1, 2]) await call('push', { payload, headers: { traceparent: TRACEPARENT } })
    expect(await receive()).toMatchObject({ headers: { traceparent: TRACEPARENT } })
    await orders.take()
    expect((await spans('process orders')).map(parentOf)).toEqual(['b7ad6b7169203331'])
    expect(tracesOf(ended())).toEqual(new Set([TRACE]))
  })
})
