/** Starts RabbitMQ. It listens only on loopback. */
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { type Program, pathOf, RABBITMQ_4 } from '../../../scripts/programs.js'
import { HANG_MS } from '../real-time.ts'
import { type BrokerServer, kill, start } from './brokers.ts'
import { reservePort } from './free-ports.ts'
import { spawnGuarded } from './guarded-process.ts'

export async function startRabbitMq(program: Program): Promise<BrokerServer> {
  const script = pathOf(program)
  const { port } = await reservePort([1])
  const folder = mkdtempSync(join(tmpdir(), 'millrace-rabbitmq-'))
  const settings = [`listeners.tcp.1 = 127.0.0.1:${port}`, `handshake_timeout = ${HANG_MS}`]
  // The limit of Amazon MQ. RabbitMQ 3.10 has no such setting.
  if (program === RABBITMQ_4) settings.push('consumer_max_per_channel = 10')
  writeFileSync(join(folder, 'rabbitmq.conf'), `${settings.join('\n')}\n`)
  // Erlang would start a port mapper that listens on all addresses, and that outlives the tests.
  const mapper = await spawnGuarded('epmd', ['-address', '127.0.0.1', '-port', `${port + 1}`])
  const variables = [
    `HOME=${folder}`,
    // The build of conda-forge needs its own Erlang.
    `PATH=${program === RABBITMQ_4 ? join(script, '../../../../bin') + delimiter : ''}${process.env['PATH']}`,
    'ERL_EPMD_ADDRESS=127.0.0.1',
    `ERL_EPMD_PORT=${port + 1}`,
    'ERL_CRASH_DUMP_SECONDS=0',
    'ERL_FLAGS=-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}',
    // A channel checks its consumer timeout at each tick, by default once a minute.
    'RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-sname test@localhost +S 1 +sbwt none +sbwtdcpu none +sbwtdio none -rabbit channel_tick_interval 500',
    'RABBITMQ_NODENAME=test@localhost',
    `RABBITMQ_CONF_ENV_FILE=${folder}/none`,
    `RABBITMQ_CONFIG_FILE=${folder}/rabbitmq.conf`,
    `RABBITMQ_ENABLED_PLUGINS_FILE=${folder}/plugins`,
    `RABBITMQ_MNESIA_BASE=${folder}`,
    `RABBITMQ_LOG_BASE=${folder}`,
    // The script then becomes the server, so that a kill reaches the server.
    'RUNNING_UNDER_SYSTEMD=true',
  ]
  const server = await start(port, folder, ['env', ...variables, script], 'completed with')
  return { ...server, stop: () => server.stop().then(() => kill(mapper)) }
}
