/** The workers of `crawl.js` in a process of any release: `node crawl-worker.mjs DIST URL`. The test names the calls that fail. */
import { pathToFileURL } from 'node:url'
import { openCrawl } from './crawl.js'
import '../../../../support/children/steady-timers.js'

const [dist, url, ...failing] = process.argv.slice(2)
const load = (path) => import(pathToFileURL(`${dist}/${path}`).href)
const [, kind, rest] = /^(\w+):(.*)$/.exec(url)
const backend = (await load(`sources/${kind}/index.js`))[`${kind}Backend`](kind === 'sqlite' ? rest : url)
const down = new Set(failing)
const service = { calls: [], isDown: (name) => down.has(name) }
const crawl = openCrawl(await load('workflow/index.js'), backend, service)
const stop = crawl.work()

const commands = {
  resumeParked: crawl.resumeParked,
  resumeOne: () => crawl.resumeParked(1),
  recover: () => down.clear(),
  stop,
}
process.on('message', async (command) => {
  await commands[command]()
  process.send({ command, calls: service.calls })
})
