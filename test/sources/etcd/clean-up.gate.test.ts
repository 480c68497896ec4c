/** A process that closes a queue deletes its record, unless etcd is out of reach at that moment. */
import { expect, it } from 'vitest'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { isTxn } from '../../support/sources/etcd/rig.ts'
import { startHandRig } from './hand-rig.ts'

const { server, rig } = await startHandRig()

it('a close deletes the record of its process, although etcd has refused an earlier call', async () => {
  const proxy = await rig.use(startEtcdProxy(server.port))
  const queue = rig.queue(rig.backend(proxy.url))
  const records = () => server.gateway.keys(`millrace/${queue.name}/s/`)
  await queue.enqueue('a')
  const lie = proxy.lie({ code: 14, message: 'etcdserver: no leader', match: isTxn })
  await rig.finish(queue.enqueue('b'))
  expect([lie.left, (await records()).length]).toEqual([0, 1])
  await rig.finish(queue.close())
  expect(await records()).toEqual([])
})
