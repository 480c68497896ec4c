// Nest and runWorker both listen. Nest's clean-up is `slow`, or waits for the `worker`, and then Nest sends the signal again.
import { setTimeout } from 'node:timers/promises'
import { Module } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { work } from './job.js'

let worker

class App {
  async onApplicationShutdown() {
    console.log('stopping')
    await (process.argv[2] === 'slow' ? setTimeout(600) : worker)
    setImmediate(() => console.log('resent'))
  }
}
Module({})(App)

const app = await NestFactory.createApplicationContext(App, { logger: false })
app.enableShutdownHooks()
// A program that waits for its worker can leave a timer open, and rely on Nest to end the process.
if (process.argv[2] === 'worker') setInterval(() => {}, 1_000)
worker = work()
