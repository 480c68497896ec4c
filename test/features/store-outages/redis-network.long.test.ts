import { afterAll, describe, it } from 'vitest'
import { startRedis } from '../../support/servers/redis-server.ts'
import { REDIS } from '../../support/sources/redis/outage-store.ts'
import { Rig, startLiar } from '../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { describeNetworkOutages, expectWorkDespiteRefusals } from './network.real-time.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

describeNetworkOutages(REDIS, server)

/** Error replies of servers that are unavailable. */
const REFUSALS = [
  'LOADING Redis is loading the dataset in memory',
  "READONLY You can't write against a read only replica. script: 4b5e, on @user_script:1.",
  'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)',
  "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
  'CLUSTERDOWN The cluster is down',
  'TRYAGAIN Multiple keys request during rehashing of slot',
  'BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.',
  'NOREPLICAS Not enough good replicas to write.',
  "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk.",
]

async function workedThrough(rig: Rig, refusal: string): Promise<void> {
  const liar = await rig.use(startLiar(server.port))
  await expectWorkDespiteRefusals(rig.queue(rig.backend(liar.url)), (times) => {
    liar.lie(`-${refusal}`, times)
    return liar
  })
}

describe.concurrent('a server that is unavailable for a while', () => {
  it.for(REFUSALS)('gets the request again after %s', async (refusal, { onTestFinished }) => {
    await workedThrough(new Rig(onTestFinished), refusal)
  })

  it('gets the request again, also if version 6.2 reports the error of a command in a script', async ({
    onTestFinished,
  }) => {
    const refusal =
      'ERR Error running script (call to f_0123456789abcdef): @user_script:1: @user_script: 1: ' +
      "-READONLY You can't write against a read only replica. "
    await workedThrough(new Rig(onTestFinished), refusal)
  })
})
