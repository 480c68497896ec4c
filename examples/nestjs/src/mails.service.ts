import { Inject, Injectable } from '@nestjs/common'
import { type Backend, Queue, type Summary } from 'millrace'
import { BACKEND } from './backend'
import { type Mail, Mailer } from './mailer'

@Injectable()
export class MailsService {
  readonly queue: Queue<Mail>
  private readonly stop = new AbortController()
  private worker?: Promise<Summary>

  constructor(
    @Inject(BACKEND) backend: Backend,
    private readonly mailer: Mailer,
  ) {
    this.queue = new Queue('mails', { backend })
  }

  onApplicationBootstrap(): void {
    const options = { concurrency: 8, timeoutMs: 30_000, signal: this.stop.signal, handleSignals: false }
    this.worker = this.queue.runWorker(({ payload, signal }) => this.mailer.send(payload, signal), options)
  }

  async onModuleDestroy(): Promise<void> {
    this.stop.abort()
    await this.worker
  }

  // Nest calls this hook after the server has closed, so the last requests can still enqueue.
  async onApplicationShutdown(): Promise<void> {
    await this.queue.close()
  }
}
