import { setTimeout } from 'node:timers/promises'
import { Injectable } from '@nestjs/common'

export interface Mail {
  readonly to: string
}

@Injectable()
export class Mailer {
  async send({ to }: Mail, signal: AbortSignal): Promise<void> {
    console.log(`sending to ${JSON.stringify(to)}`)
    await setTimeout(1_000, undefined, { signal }) // Call your mail service here.
  }
}
