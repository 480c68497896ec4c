/** Serves SQS on a port of 127.0.0.1. The emulator has no disk, so signals only close its port and open it again. */
import { buildApp } from 'fauxqs'

const address = { host: '127.0.0.1', port: Number(process.argv[2]) }
const app = buildApp({ logger: false })
await app.listen(address)
console.log('ready')
process.on('SIGHUP', () => {
  app.server.close()
  app.server.closeAllConnections()
})
process.on('SIGUSR2', () => app.server.listen(address, () => console.log('again')))
// Otherwise the process would end while its port is closed.
new MessageChannel().port1.on('message', () => {})
