import { NestFactory } from '@nestjs/core'
import { AppModule } from './app.module'
import { OpsService } from './ops.service'

async function main(): Promise<void> {
  const app = await NestFactory.create(AppModule)
  app.use('/ops', app.get(OpsService).dashboard.listener)
  app.enableShutdownHooks()
  await app.listen(process.env.PORT ?? 3000, '127.0.0.1')
}

void main()
