import { BadRequestException, Body, Controller, Post } from '@nestjs/common'
import { MailsService } from './mails.service'

@Controller('mails')
export class MailsController {
  constructor(private readonly mails: MailsService) {}

  @Post()
  async create(@Body('to') to: unknown): Promise<{ id: string }> {
    if (typeof to !== 'string' || !to.includes('@')) throw new BadRequestException('to must be a mail address')
    const { id } = await this.mails.queue.enqueue({ to })
    return { id }
  }
}
