/**
 * A small shop with six troubles. Its other queues are healthy, and show what a diagnosis leaves alone.
 */
import { setMaxListeners } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Backend, consume, type Delivery, Queue, Topic } from 'millrace'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { playBadDeploy } from './bad-deploy.ts'
import { Ledger } from './ledger.ts'

interface Order {
  readonly order: number
  readonly cents: number
  readonly parcels: readonly string[]
}

interface Payout {
  readonly payout: number
  readonly cents: number
  readonly currency: string
}

/** A worker that the shop starts. */
interface Deploy {
  readonly queue: 'emails' | 'thumbnails'
  readonly lanes: number
}

const DAY_MS = 86_400_000
const HUNG_INVOICE = 'invoice-1003'
/** A person must approve a larger order. */
const APPROVAL_CENTS = 100_000

export class Shop {
  readonly backend: Backend
  readonly ledger = new Ledger()
  readonly #stop = new AbortController()
  readonly #running: Promise<unknown>[] = []

  constructor(backend: Backend) {
    this.backend = backend
    // Each handler at work listens to it.
    setMaxListeners(0, this.#stop.signal)
  }

  async open(): Promise<void> {
    await this.#payouts()
    await this.#emailsAndThumbnails()
    await this.#invoices()
    await this.#orders()
    this.#running.push(...(await playBadDeploy(this.backend, this.ledger, this.#stop.signal)))
    await this.#healthyQueues()
  }

  async close(): Promise<void> {
    this.#stop.abort()
    await Promise.all(this.#running)
  }

  /** Poison messages: an old worker has died of them. Its successor could handle them. */
  async #payouts(): Promise<void> {
    const payouts = new Queue<Payout>('payouts', { backend: this.backend, maxDeliveries: 3 })
    const send = (n: number) => {
      const payload = { payout: n, cents: 1_500 + ((n * 7_919) % 40_000), currency: n <= 1_003 ? 'CHF' : 'EUR' }
      return this.ledger.send(payouts, payload, {
        id: `payout-${n}`,
        key: `seller-${n % 7}`,
        headers: { source: 'checkout' },
      })
    }
    for (const n of [1_001, 1_002, 1_003]) await send(n)
    const pay = ({ payload }: Delivery<Payout>) => {
      throw new RangeError(`no exchange rate for ${payload.currency} in payout ${payload.payout}`)
    }
    await consume(payouts.source({ until: 'idle' }), pay, { retry: { baseMs: 0 }, onFailure: () => {} })
    this.#work(payouts, 2, () => this.#takeAbout(150))
    this.#every(900, (n) => send(n + 3))
  }

  /** One queue has no worker, and one has too few lanes. A schedule can start a worker for each. */
  async #emailsAndThumbnails(): Promise<void> {
    const { backend } = this
    const queues = {
      emails: new Queue('emails', { backend }),
      thumbnails: new Queue('thumbnails', { backend, consumer: 'media-1', history: { maxMessages: 1_000 } }),
    }
    const deploy = ({ queue, lanes }: Deploy) => this.#work(queues[queue], lanes, () => this.#takeAbout(600))
    const mail = (n: number) =>
      this.ledger.send(queues.emails, { to: `customer-${n}@example.com`, template: 'receipt' }, { id: `receipt-${n}` })
    const resize = (n: number) =>
      this.ledger.send(queues.thumbnails, { photo: `products/${n}.jpg`, widths: [160, 640] }, { id: `photo-${n}` })
    for (let n = 960; n < 1_000; n += 1) await Promise.all([mail(n), resize(n)])
    this.#every(1_200, mail)
    this.#every(140, resize)
    deploy({ queue: 'thumbnails', lanes: 2 })

    const deploys = new Queue<Deploy>('deploys', { backend })
    const reports = new Queue('reports', { backend, consumer: 'reports-1' })
    const schedules = new Schedules('shop', { backend })
    // These two schedules are remedies for the visitor to run. A slot during the visit would end a trouble too early.
    const fromTomorrow = (cron: string) => ({ cron, startAt: Date.now() + DAY_MS })
    await schedules.set('start-email-worker', deploys, { queue: 'emails', lanes: 8 }, fromTomorrow('0 2 * * *'))
    await schedules.set('add-thumbnail-worker', deploys, { queue: 'thumbnails', lanes: 12 }, fromTomorrow('0 9 * * 1'))
    await schedules.set('sales-report', reports, { kind: 'sales' }, { cron: '* * * * *' })
    this.#work(deploys, 1, ({ payload }) => deploy(payload))
    this.#work(reports, 1, async (delivery) => {
      for (let page = 1; page <= 40; page += 1)
        await this.#takeAbout(1_000).then(() => delivery.progress({ done: page, total: 40 }))
    })
    this.#running.push(schedules.work({ signal: this.#stop.signal }))
    await schedules.runNow('sales-report')
  }

  /** One handler waits for an answer that never comes. */
  async #invoices(): Promise<void> {
    const invoices = new Queue('invoices', { backend: this.backend, consumer: 'billing-1' })
    this.#work(invoices, 4, ({ id, deliveryCount, signal }) =>
      id === HUNG_INVOICE && deliveryCount === 1 ? sleep(DAY_MS, undefined, { signal }) : this.#takeAbout(250),
    )
    this.#every(300, (n) => this.ledger.send(invoices, { order: n, format: 'pdf' }, { id: `invoice-${n}` }))
  }

  /** One run has failed in an outage of the tax service. Another is healthy, and waits for an approval. */
  async #orders(): Promise<void> {
    const { backend } = this
    const { signal } = this.#stop
    const [stock, payments, shipping] = [
      new Task('stock', { backend }),
      new Task('payments', { backend }),
      new Task('shipping', { backend }),
    ]
    for (const task of [stock, payments, shipping]) this.#work(task, 4, () => this.#takeAbout(400))
    const orders = new Workflow<Order, string>('order', { backend })
    let isTaxServiceDown = true
    const fetchTax = async (cents: number, attempt: number): Promise<{ rate: number; cents: number }> => {
      await this.#takeAbout(120)
      if (isTaxServiceDown || attempt === 1) throw new Error('HTTP 503 from the tax service')
      return { rate: 0.19, cents: Math.round(0.19 * cents) }
    }
    const working = orders.work(
      async (run, { order, cents, parcels }) => {
        await run.do('load customer', () => ({ email: `customer-${order}@example.com`, country: 'DE' }))
        await run.do('fetch tax', ({ attempt }) => fetchTax(cents, attempt), {
          maxDeliveries: 3,
          retry: { baseMs: 50 },
        })
        await Promise.all([
          run.step('reserve', stock, { order, parcels }),
          run.step('charge', payments, { order, cents }),
        ])
        run.undo('refund', payments, { order, cents: -cents })
        if (cents >= APPROVAL_CENTS) await run.waitFor('approval')
        await run.map('ship', shipping, parcels)
        return `${parcels.length} parcels shipped`
      },
      { signal, onFailure: () => {} },
    )
    this.#running.push(working)
    const start = (order: number, cents: number) =>
      orders.start({ order, cents, parcels: [`${order}-A`, `${order}-B`] }, { id: `order-${order}` })
    await start(998, 7_450)
    await orders.outcome('order-998')
    isTaxServiceDown = false
    await start(999, 248_000)
    this.#every(2_500, (n) => start(n, 4_990))
  }

  /** A topic with two groups, and a queue that only holds delayed messages. */
  async #healthyQueues(): Promise<void> {
    const views = new Topic('page-views', { backend: this.backend })
    for (const group of ['analytics', 'recommendations'])
      this.#work(await views.group(group), 4, () => this.#takeAbout(60))
    this.#every(200, (n) => views.publish({ path: `/products/${n % 50}` }))
    const reminders = new Queue('review-reminders', { backend: this.backend })
    this.#every(2_500, (n) => this.ledger.send(reminders, { order: n }, { id: `review-${n}`, delayMs: 7 * DAY_MS }))
  }

  #work<T>(queue: Queue<T>, concurrency: number, handler: (delivery: Delivery<T>) => unknown): void {
    const work = async (delivery: Delivery<T>) => {
      await handler(delivery)
      this.ledger.handled(queue, delivery.id)
    }
    this.#running.push(consume(queue.source(), work, { concurrency, afterAbort: 'keep', signal: this.#stop.signal }))
  }

  /** Calls `send` with rising numbers from 1,001, until the shop closes. */
  #every(ms: number, send: (n: number) => Promise<unknown>): void {
    const loop = async () => {
      for (let n = 1_001; !this.#stop.signal.aborted; n += 1) await send(n).then(() => this.#takeAbout(ms))
    }
    this.#running.push(loop())
  }

  /** Ends early when the shop closes. */
  #takeAbout(ms: number): Promise<void> {
    return sleep(ms * (0.5 + Math.random()), undefined, { signal: this.#stop.signal }).catch(() => {})
  }
}
