/** A process of one release, which routes the letters of many pairs of queues, or sends them back. */
import { pathToFileURL } from 'node:url'
import { codecsOfFiles, codecsOfValues } from '../../../../support/queue/letters/codecs.js'

const [code, path] = process.argv.slice(2)
const load = (entry) => import(pathToFileURL(`${code}/${entry}.js`).href)
const [millrace, { sqliteBackend }, { dashboard }] = await Promise.all(
  ['index', 'sources/sqlite/index', 'http/index'].map(load),
)
const { Queue, consume } = millrace
const codecs = { ...codecsOfValues(millrace), ...codecsOfFiles(millrace) }
const backend = sqliteBackend(path, { durability: 'normal' })
const tool = dashboard({ backend, authorize: () => true })

const tasks = {
  route(home, other, { all }) {
    const fail = () => Promise.reject(new Error('no'))
    return consume(home.source({ until: 'empty' }), fail, { deadLetter: { to: other, all }, onFailure() {} })
  },

  library: (home, from) => home.deadLetters.requeueAll({ from }),

  async worker(home, from) {
    const letter = await from.tryReceive()
    await letter?.forward(home, letter.payload, { id: 'a' }).catch(() => letter.release())
  },

  // Like the command, the dashboard has none of the user's codecs.
  dashboard(home, from) {
    const body = JSON.stringify({ ids: ['a'], from: from.name })
    return tool.fetch(new Request(`http://localhost/queues/${home.name}/requeue-dead`, { method: 'POST', body }))
  },
}

async function play(task, trip): Promise<void> {
  const own = codecs[trip.own]
  const codec =
    task === 'route' && trip.lacksKey ? { ...own, decode: () => Promise.reject(new Error('no such key')) } : own
  const home = new Queue(`orders-${trip.name}`, { backend, codec, onWarning() {} })
  const other = new Queue(`refused-${trip.name}`, { backend, codec: codecs[trip.other], onWarning() {} })
  await tasks[task](home, other, trip)
  await Promise.all([home.close(), other.close()])
}

process.once('message', async ({ isRouter, trips }) => {
  // An open queue keeps the file open between the trips.
  await new Queue('open', { backend }).size()
  for (let at = 0; at < trips.length; at += 50)
    await Promise.all(trips.slice(at, at + 50).map((trip) => play(isRouter ? 'route' : trip.wayBack, trip)))
  await tool.close()
  await backend.close()
  process.disconnect()
})
