/** The answer to a keepalive waits behind the replies that are on their way. gRPC drops a connection if that takes 3 s. */
import { consume } from 'millrace'
import { expect, it } from 'vitest'
import { startSlowLink } from '../../support/servers/slow-link.ts'
import { startRig, urlOf } from '../../support/sources/etcd/rig.ts'

const { server, rig } = await startRig()

it('a worker gets 7 MB of messages from etcd over a link of 600 kB a second, each as its first attempt', async () => {
  const near = rig.queue(rig.backend(server.url))
  for (let count = 0; count < 8; count += 1) await near.enqueue('x'.repeat(900_000))
  const link = await rig.use(startSlowLink(server.port, 600))
  const far = rig.queue(rig.backend(urlOf(link)), {}, near.name)
  const attempts: number[] = []

  const source = far.source({ until: 'empty', signal: AbortSignal.timeout(120_000) })
  await consume(source, ({ attempt }) => attempts.push(attempt), { concurrency: 10 })

  expect(attempts).toEqual(new Array(8).fill(1))
})
