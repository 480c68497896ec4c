/** `node bad-deploy.mjs DIST URL buggy|healthy` runs a worker of any release until SIGTERM, and sends the id and the attempt of each call. */
import { pathToFileURL } from 'node:url'
import '../../../../support/children/steady-timers.js'

const [dist, url, health] = process.argv.slice(2)
const load = (path) => import(pathToFileURL(`${dist}/${path}`).href)
const { Queue } = await load('index.js')

const [, kind, rest] = /^(\w+):(.*)$/.exec(url)
const factory = (await load(`sources/${kind}/index.js`))[`${kind}Backend`]
const [, hosts, prefix] = /^\/\/([^/]+)\/(.*)$/.exec(rest) ?? []
const backend = factory({ sqlite: rest, redis: url, postgres: url, etcd: { hosts, prefix } }[kind])

function convert({ id, attempt }) {
  process.send({ id, attempt })
  if (health === 'buggy') throw new TypeError('convert is not a function')
}

// Only the waits are shorter than the default, so that the test need not wait for minutes.
const options = { concurrency: 4, retry: { baseMs: 10 }, onFailure() {} }
await new Queue('videos', { backend, onWarning() {} }).runWorker(convert, options)
await backend.close()
process.disconnect()
