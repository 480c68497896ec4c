/** The steps that the starts of all brokers share. */
import { rm } from 'node:fs/promises'
import { until } from '../wait.ts'
import { type GuardedProcess, spawnGuarded } from './guarded-process.ts'

export interface BrokerServer {
  readonly port: number
  /** Kills the server, and starts it again on its data. */
  restart(): Promise<void>
  stop(): Promise<void>
}

export async function start(
  port: number,
  folder: string,
  [command = '', ...args]: string[],
  ready: string,
): Promise<BrokerServer> {
  let server = await spawnGuarded(command, args, folder)
  await hear(server, ready)
  return {
    port,
    async restart() {
      await kill(server)
      server = await spawnGuarded(command, args, folder)
      await hear(server, ready)
    },
    // A process of the server may still write for a moment.
    stop: () => kill(server).then(() => rm(folder, { recursive: true, force: true, maxRetries: 10 })),
  }
}

export function hear(server: GuardedProcess, words: string): Promise<void> {
  return until(`the server says "${words}"`, () => {
    if (server.exitCode !== undefined) throw new Error(`the server has ended: ${server.output()}`)
    return server.output().includes(words)
  })
}

export function kill(server: GuardedProcess): Promise<void> {
  server.signal('SIGKILL')
  return server.exited
}
