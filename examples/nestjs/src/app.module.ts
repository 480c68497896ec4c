import { Module } from '@nestjs/common'
import { backendProvider } from './backend'
import { Mailer } from './mailer'
import { MailsController } from './mails.controller'
import { MailsService } from './mails.service'
import { OpsService } from './ops.service'

@Module({
  controllers: [MailsController],
  providers: [backendProvider, Mailer, MailsService, OpsService],
})
export class AppModule {}
