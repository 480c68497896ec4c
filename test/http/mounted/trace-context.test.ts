import { context, propagation, ROOT_CONTEXT } from '@opentelemetry/api'
import { openTelemetry } from 'millrace/otel'
import { expect, it, onTestFinished } from 'vitest'
import { dashboard } from '../../../src/http/index.ts'
import { storeOf } from '../../support/http/routes/operator.ts'
import { startSdk } from '../../support/otel/sdk.ts'
import { queueOn } from '../../support/queues.ts'

const contextOf = (digit: string) => ({
  traceparent: `00-${digit.repeat(32)}-b7ad6b7169203331-01`,
  tracestate: `vendor=${digit}`,
})

function setUp(middleware = []) {
  const backend = storeOf('memory')
  const ops = dashboard({ backend, middleware, authorize: () => true })
  onTestFinished(ops.close)
  const push = (body: object, headers = {}) =>
    ops.fetch(new Request('http://localhost/queues/q/push', { method: 'POST', body: JSON.stringify(body), headers }))
  const stored = async () => {
    const all = {}
    for await (const { id, headers } of queueOn(backend, {}, 'q').peek()) all[id] = headers
    return all
  }
  return { push, stored }
}

it('stores the trace context of the body, and no header of the request', async () => {
  const { push, stored } = setUp()
  await push({ id: 'body', payload: 1, headers: contextOf('a') }, contextOf('b'))
  await push({ id: 'request', payload: 1 }, contextOf('b'))
  expect(await stored()).toEqual({ body: contextOf('a'), request: {} })
})

it('continues the trace of each request, if an instrumentation has made it the active one', async () => {
  startSdk()
  const { push, stored } = setUp([openTelemetry()])
  const pushInTrace = (id: string) =>
    context.with(propagation.extract(ROOT_CONTEXT, contextOf(id)), () => push({ id, payload: 1 }))
  await Promise.all(['a', 'b'].map(pushInTrace))
  expect(await stored()).toEqual({
    a: { traceparent: expect.stringMatching(/^00-a{32}-/), tracestate: 'vendor=a' },
    b: { traceparent: expect.stringMatching(/^00-b{32}-/), tracestate: 'vendor=b' },
  })
})
