/**
 * A bad deploy: the worker that prints the shipping labels has had a bug for hours. It sets no option for its retries.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Backend, consume, type Delivery, Queue } from 'millrace'
import { Schedules } from 'millrace/workflow'
import type { Ledger } from './ledger.ts'

interface Label {
  readonly order: number
  readonly to: { readonly postcode: string }
}

type Version = (label: Label) => string

const BAD_VERSION: Version = (label) => (label as unknown as { address: Label['to'] }).address.postcode
const FIXED_VERSION: Version = (label) => label.to.postcode

const DAY_MS = 86_400_000
const BACKLOG = 120
/** After this many failures, the default wait is more than an hour. */
const EARLIER_FAILURES = 14

/** Resolves when the trouble has begun. The returned work ends when `signal` aborts. */
export async function playBadDeploy(
  backend: Backend,
  ledger: Ledger,
  signal: AbortSignal,
): Promise<Promise<unknown>[]> {
  const labels = new Queue<Label>('labels', { backend, consumer: 'shipping-1' })
  const send = (order: number) => ledger.send(labels, { order, to: { postcode: '10115' } }, { id: `label-${order}` })
  let version = BAD_VERSION
  const print = ({ id, payload }: Delivery<Label>): void => {
    version(payload)
    ledger.handled(labels, id)
  }

  // The hours before the visit, without their waits. The worker below fails each of these labels once more.
  for (let order = 1_001 - BACKLOG; order <= 1_000; order += 1) await send(order)
  const failEarlier = (label: Delivery<Label>) =>
    label.attempt < EARLIER_FAILURES ? print(label) : label.requeue({ delayMs: DAY_MS, countAttempt: false })
  await consume(labels.source({ until: 'empty' }), failEarlier, {
    concurrency: BACKLOG,
    retry: { baseMs: 0 },
    onFailure() {},
  })
  await labels.retries.runAll()

  const releases = new Queue('releases', { backend })
  const schedules = new Schedules('shipping', { backend })
  await schedules.set('deploy-label-fix', releases, null, { cron: '0 8 * * 1', startAt: Date.now() + DAY_MS })
  const deployFix = (): void => {
    version = FIXED_VERSION
  }
  async function sendMore(): Promise<void> {
    for (let order = 1_001; !signal.aborted; order += 1)
      await send(order).then(() => sleep(1_000, undefined, { signal }).catch(() => {}))
  }
  return [
    labels.runWorker(print, { concurrency: 8, signal, handleSignals: false }),
    consume(releases.source(), deployFix, { signal }),
    schedules.work({ signal }),
    sendMore(),
  ]
}
