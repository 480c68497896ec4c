/** Starts RabbitMQ on loopback, and has the steps that the starts of all brokers share. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathOf, RABBITMQ } from '../../../scripts/programs.js'
import { until } from '../wait.js'
import { reservePort } from './free-ports.js'
import { type GuardedProcess, spawnGuarded } from './guarded-process.js'

export interface BrokerServer {
  readonly port: number
  /** Kills the server, and starts it again on its data. */
  restart(): Promise<void>
  stop(): Promise<void>
}

export async function startRabbitMq(): Promise<BrokerServer> {
  const { port } = await reservePort([1])
  const folder = mkdtempSync(join(tmpdir(), 'millrace-rabbitmq-'))
  writeFileSync(join(folder, 'rabbitmq.conf'), `listeners.tcp.1 = 127.0.0.1:${port}\n`)
  // Erlang would start a port mapper that listens on all addresses, and that outlives the tests.
  const mapper = await spawnGuarded('epmd', ['-address', '127.0.0.1', '-port', `${port + 1}`])
  const variables = [
    `HOME=${folder}`,
    'ERL_EPMD_ADDRESS=127.0.0.1',
    `ERL_EPMD_PORT=${port + 1}`,
    'ERL_CRASH_DUMP_SECONDS=0',
    'ERL_FLAGS=-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}',
    'RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-sname test@localhost +S 1 +sbwt none +sbwtdcpu none +sbwtdio none',
    'RABBITMQ_NODENAME=test@localhost',
    `RABBITMQ_CONF_ENV_FILE=${folder}/none`,
    `RABBITMQ_CONFIG_FILE=${folder}/rabbitmq.conf`,
    `RABBITMQ_ENABLED_PLUGINS_FILE=${folder}/plugins`,
    `RABBITMQ_MNESIA_BASE=${folder}`,
    `RABBITMQ_LOG_BASE=${folder}`,
    // The script then becomes the server, so that a kill reaches the server.
    'RUNNING_UNDER_SYSTEMD=true',
  ]
  const server = await start(port, folder, ['env', ...variables, pathOf(RABBITMQ)], 'completed with')
  return { ...server, stop: () => server.stop().then(() => kill(mapper)) }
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
