/** The webhook service as a process, on a real Redis. The test plays its customers. */
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { expect, it, type TestContext } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { STEADY } from '../../support/child.ts'
import { ProcessGroup } from '../../support/process-group.real-time.ts'
import { pause } from '../../support/real-time.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { gate, until } from '../../support/wait.ts'

const program = await bundled(new URL('../../../examples/webhooks/main.ts', import.meta.url))
const REPORT_MS = 100

type Receive = (endpoint: string, type: string, response: ServerResponse) => unknown

async function startService(test: TestContext, receive: Receive) {
  const redis = await startRedis()
  const receiver = createServer(async (request, response) =>
    receive(request.url.slice(1), JSON.parse(await text(request)).type, response),
  )
  await once(receiver.listen(0, '127.0.0.1'), 'listening')
  test.onTestFinished(() => {
    receiver.close().closeAllConnections()
    return redis.stop()
  })
  const env = { REDIS_URL: redis.url, PORT: '0', GIVE_UP_MS: '300', REPORT_MS: `${REPORT_MS}` }
  const service = new ProcessGroup(test, [process.execPath, STEADY, program], { env })
  const url = await service.hear(/http:\S+/)
  const headers = { 'content-type': 'application/json', connection: 'close' }
  const call = async (method: string, path: string, body?: object) =>
    (await fetch(url + path, { method, headers, body: JSON.stringify(body) })).status
  return {
    redis,
    service,
    register: (name: string, url = `http://127.0.0.1:${receiver.address().port}/${name}`) =>
      call('PUT', `/endpoints/${name}`, { url, owner: `${name}@example.com` }),
    send: (name: string, type: string) => call('POST', `/endpoints/${name}/events`, { type }),
    untilProbe: (status: number) =>
      until(`the probe says ${status}`, async () => (await call('GET', '/live')) === status),
    async countEvents() {
      await using hooks = new Queue('hooks', { backend: redisBackend(redis.url) })
      const { ready, delayed, claimed, dead } = await hooks.stats()
      return ready + delayed + claimed + dead
    },
  }
}

it.concurrent('gives up on a dead endpoint with one notice, but not on an endpoint with one bad event', async (test) => {
  const calls: string[] = []
  const { service, register, send, countEvents } = await startService(test, (endpoint, type, response) => {
    calls.push(`${endpoint} ${type}`)
    if (endpoint === 'dead') response.socket.destroy()
    else response.writeHead(type === 'bad' ? 500 : 200).end()
  })
  expect([await register('dead'), await register('picky'), await register('odd', 'no URL')]).toEqual([204, 204, 400])
  await Promise.all([send('picky', 'bad'), send('dead', 'paid'), send('dead', 'sent')])

  await until('only the bad event is left', async () => calls.includes('picky ping') && (await countEvents()) === 1)
  expect([await send('dead', 'paid'), await send('picky', 'paid')]).toEqual([404, 202])
  await until('the good event has arrived', () => calls.includes('picky paid'))
  service.leader.kill('SIGTERM')
  expect(await service.ended).toBe(0)
  expect(service.output.match(/^To \S+/gm)).toEqual(['To dead@example.com:'])
  expect(calls.filter((call) => call === 'dead ping').length).toBeGreaterThanOrEqual(3)
})

it.concurrent('passes the probe while it is idle and while Redis is down, and exits without Redis', async (test) => {
  const { redis, service, register, untilProbe } = await startService(test, () => {})
  await register('acme')
  for (const trouble of [() => {}, () => redis.freeze(), () => redis.kill()]) {
    await trouble()
    await pause(8 * REPORT_MS)
    await untilProbe(200)
  }
  service.leader.kill('SIGTERM')
  expect(await service.ended).toBe(0)
})

it.concurrent('after SIGTERM it fails the probe, still takes events, finishes its call, and exits', async (test) => {
  const call = gate<ServerResponse>()
  const { service, register, send, untilProbe, countEvents } = await startService(test, (_, __, response) =>
    call.open(response),
  )
  await register('acme')
  await send('acme', 'paid')
  const response = await call.promise
  service.leader.kill('SIGTERM')
  await untilProbe(503)
  expect(await send('acme', 'sent')).toBe(202)
  response.end()
  expect([await service.ended, await countEvents()]).toEqual([0, 1])
})
