/** The steps that the starts of all brokers share. */
import { rmSync } from 'node:fs'
import { until } from '../wait.js'
import { type GuardedProcess, spawnGuarded } from './guarded-process.js'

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
    stop: () => kill(server).then(() => rmSync(folder, { recursive: true, force: true })),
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
