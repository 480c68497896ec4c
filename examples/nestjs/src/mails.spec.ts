import { Test, type TestingModule } from '@nestjs/testing'
import { memoryBackend } from 'millrace/memory'
import { AppModule } from './app.module'
import { BACKEND } from './backend'
import { Mailer } from './mailer'
import { MailsController } from './mails.controller'

let app: TestingModule

beforeEach(async () => {
  const builder = Test.createTestingModule({ imports: [AppModule] })
  app = await builder.overrideProvider(BACKEND).useValue(memoryBackend()).compile()
  await app.init()
})

afterEach(() => app.close())

it('sends the mail of a request', async () => {
  const sent = new Promise((resolve) => {
    jest.spyOn(app.get(Mailer), 'send').mockImplementation(async (mail) => resolve(mail))
  })
  await app.get(MailsController).create('ada@example.com')
  expect(await sent).toEqual({ to: 'ada@example.com' })
})

it('refuses a request without an address', async () => {
  await expect(app.get(MailsController).create(undefined)).rejects.toThrow('to must be a mail address')
})
