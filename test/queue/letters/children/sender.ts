/** Sends letters back, and dies at the worst instant: the first queue has taken a page, and the sender does not know. */
import { Queue } from 'millrace'
import { backendOf } from '../../../../src/cli/store.ts'

const [url, fromUrl, name, fromName] = process.argv.slice(2)
const backend = await backendOf(url, false, '')
const open = backend.open.bind(backend)
let pages = 0
backend.open = (...args) => {
  const driver = open(...args)
  const takeBack = driver.takeBack.bind(driver)
  driver.takeBack = (...request) => takeBack(...request).finally(() => ++pages === 5 && process.kill(process.pid, 9))
  return driver
}

const from = new Queue(fromName, { backend: fromUrl === url ? backend : await backendOf(fromUrl, false, '') })
await new Queue(name, { backend }).deadLetters.requeueAll({ from })
