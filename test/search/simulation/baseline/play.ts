/** Plays one service in one style, in virtual time. */
import { Queue } from 'millrace'
import { Random } from '../../../support/random.ts'
import { sleep } from '../../workload/actor.ts'
import { Fleet } from '../fleet/fleet.ts'
import { MINUTE, SECOND } from '../units.ts'
import { world } from '../world.ts'
import { type Figures, Ledger } from './ledger.ts'
import type { Run, Service } from './service.ts'
import { Targets } from './targets.ts'
import { type Style, work } from './worker.ts'

export async function playService(service: Service, style: Style): Promise<Figures> {
  const { seed, latencyMs, hasKeys, workers, perSecond, burstMs, rows, run, trouble, deployMs, ms } = service
  const options = { maxDeliveries: 25, onWarning() {}, ...(hasKeys && { perKey: {} }) }
  const fleet = new Fleet(new Random(seed), (backend) => new Queue<number>('jobs', { backend, ...options }), {
    latencyMs,
  })
  const producer = fleet.connect()
  const ledger = new Ledger(service)
  const targets = new Targets(ledger)
  const deploy = () => fleet.deploy(workers, (queue, signal) => work(style, queue, targets, signal))

  function send(length: number, run?: Run): void {
    const messages = Array.from({ length }, () => ledger.add(run))
    void producer.enqueueAll(
      messages.map(({ id, tenant }) => ({ payload: id, ...(hasKeys && { key: `tenant-${tenant}` }) })),
    )
  }

  /** The traffic goes on until the measured messages have finished. After six minutes it gets thinner, to keep the play quick. */
  async function keepSending(random: Random): Promise<never> {
    for (;;) {
      const rate = world.elapsedMs > ms + 6 * MINUTE ? Math.min(perSecond, 0.5 / rows) : perSecond
      send(burstMs ? Math.ceil((rate * burstMs) / SECOND) : 1)
      await sleep(burstMs ?? Math.ceil((-Math.log(1 - random.next()) * SECOND) / rate))
    }
  }

  await fleet.play(async () => {
    void keepSending(fleet.random.split())
    deploy()
    if (run) setTimeout(() => send(run.length, run), trouble.fromMs)
    if (deployMs) setTimeout(deploy, deployMs)
    await sleep(ms)
    while (!ledger.isOver && world.elapsedMs < ms + Math.max(30 * MINUTE, 2 * ms)) {
      await sleep(10 * SECOND)
      for await (const { payload } of producer.deadLetters) ledger.messages[Number(payload)].isDead = true
    }
  })
  return ledger.figures()
}
