import { expect, it } from 'vitest'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { until } from '../../support/wait.ts'
import { startHandRig } from './hand-rig.ts'

const { server, rig } = await startHandRig()

it('etcd sends a reply of 1 MB without waiting for the client in between', async () => {
  const payload = 'x'.repeat(1_000_000)
  let received = 0
  const replies = (chunk: Buffer) => {
    received += chunk.length
    if (received > 30_000 && received < payload.length) proxy.hold('requests')
    return { passed: [chunk], cut: false }
  }
  const proxy = await rig.use(startTcpProxy(server.port, () => ({ requests() {}, replies })))
  const queue = rig.queue(rig.backend(`http://127.0.0.1:${proxy.port}`))
  await queue.enqueue(payload)
  const taking = queue.tryTake()
  await until('the whole reply has come', () => received > payload.length).finally(() => proxy.resume())
  expect((await taking) === payload).toBe(true)
})
