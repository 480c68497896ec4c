/** Starts the two emulators of SQS, on loopback. They have no disk, so a restart only closes their port for a while. */
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { MOTO, pathOf } from '../../../scripts/programs.js'
import { pause } from '../real-time.ts'
import { type BrokerServer, hear, kill } from './brokers.ts'
import { reservePort } from './free-ports.ts'
import { spawnGuarded } from './guarded-process.ts'
import { startTcpProxy } from './tcp-proxy.ts'

/** Longer than the retries of the client itself. */
const OUTAGE_MS = 1_500

export async function startFauxqs(): Promise<BrokerServer> {
  const { port } = await reservePort()
  const program = fileURLToPath(new URL('../clients/sqs-emulator.js', import.meta.url))
  const server = await spawnGuarded(process.execPath, [program, `${port}`])
  await hear(server, 'ready')
  return {
    port,
    async restart() {
      server.signal('SIGHUP')
      await pause(OUTAGE_MS)
      server.signal('SIGUSR2')
      return hear(server, `${server.output()}again`)
    },
    stop: () => kill(server),
  }
}

export async function startMoto(): Promise<BrokerServer> {
  const { port } = await reservePort()
  const python = join(dirname(pathOf(MOTO)), 'python')
  const program = fileURLToPath(new URL('moto.py', import.meta.url))
  // With -I, `import moto` finds the package instead of the program.
  const server = await spawnGuarded('env', ['AWS_EC2_METADATA_DISABLED=true', python, '-I', program, `${port}`])
  await hear(server, 'ready')
  const proxy = await startTcpProxy(port)
  return {
    port: proxy.port,
    async restart() {
      await proxy.refuse()
      proxy.resetAll()
      await pause(OUTAGE_MS)
      await proxy.accept()
    },
    stop: () => proxy.stop().then(() => kill(server)),
  }
}
