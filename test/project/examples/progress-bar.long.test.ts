/** The progress bar of `steering.md`: its page in Chromium, and its server and its worker as two processes on Redis. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { allBundled } from '../../support/bundled.ts'
import { STEADY } from '../../support/child.ts'
import { launchChromium } from '../../support/chromium.ts'
import { blocksOf, writePrograms } from '../../support/examples/document-code.ts'
import { ProcessGroup } from '../../support/process-group.real-time.ts'
import { HANG_MS } from '../../support/real-time.ts'
import { reservePort } from '../../support/servers/free-ports.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { until } from '../../support/wait.ts'

const PAGE = 'docs/manual/steering.md'
const [redis, { port, release }] = await Promise.all([startRedis(), reservePort()])
afterAll(() => Promise.all([redis.stop(), release()]))

const { folder: cwd, programs } = writePrograms([PAGE])
const [html] = blocksOf(readFileSync(new URL(`../../../${PAGE}`, import.meta.url), 'utf8'), 'html')
writeFileSync(join(cwd, 'index.html'), html)

/** Gives a program of the page the addresses of this test, and one more edit. */
function edited(name: string, old: string, text: string): URL {
  const { code, file } = programs.find(({ code }) => code.startsWith(`// ${name}`))
  writeFileSync(file, code.replace('redis://127.0.0.1:6379', redis.url).replace(old, text))
  return file
}
const [server, worker] = await allBundled([
  edited('server.mts', 'port: 3000 })', `port: ${port} }, () => console.log('listening'))`),
  edited('worker.mts', 'const rows', 'signal.onabort = () => console.log(signal.reason.constructor.name)\nconst rows'),
])

it('an open page lets the server stop, shows the progress across a restart, and stops at the end. Its button aborts the handler', async (test) => {
  const start = (program: string) => new ProcessGroup(test, [process.execPath, STEADY, program], { cwd })
  const [firstServer, working] = [start(server), start(worker)]
  const browser = await launchChromium()
  test.onTestFinished(() => browser.close())
  const tab = await browser.newPage()
  tab.setDefaultTimeout(HANG_MS)
  const upload = (rows: number) =>
    tab.setInputFiles('#file', { name: `${rows}.csv`, mimeType: 'text/csv', buffer: Buffer.from('row\n'.repeat(rows)) })
  const share = () => tab.getByRole('progressbar').evaluate((bar) => bar.value)
  const untilLabel = (text: string) => tab.getByRole('status').getByText(text, { exact: true }).waitFor()

  await firstServer.hear(/listening/)
  await tab.goto(`http://127.0.0.1:${port}`)
  await upload(100_000)
  await until('the bar moves', async () => (await share()) > 0)

  firstServer.signalAll('SIGTERM')
  await firstServer.ended
  const reconnected = tab.waitForResponse(/uploads\/./)
  await start(server).hear(/listening/)
  await reconnected
  const shareAtRestart = await share()
  await until('the bar moves again', async () => (await share()) > shareAtRestart)

  await tab.getByRole('button', { name: 'Cancel' }).click()
  await working.hear(/MessageCancelledError/)
  await untilLabel('cancelled')

  await upload(3)
  await untilLabel('imported 3 rows')
  expect(await share()).toBe(1)
  await tab.waitForResponse((response) => response.status() === 204)
})

it('the button cancels although six tabs have an open stream', async (test) => {
  await new ProcessGroup(test, [process.execPath, STEADY, server], { cwd }).hear(/listening/)
  const browser = await launchChromium()
  test.onTestFinished(() => browser.close())
  const profile = await browser.newContext()
  profile.setDefaultTimeout(HANG_MS)
  for (let count = 0; count < 6; count += 1) {
    const tab = await profile.newPage()
    await tab.goto(`http://127.0.0.1:${port}`)
    await tab.setInputFiles('#file', { name: 'rows.csv', mimeType: 'text/csv', buffer: Buffer.from('row') })
    await tab.getByRole('status').getByText('ready').waitFor()
  }

  const [first] = profile.pages()
  await first.getByRole('button', { name: 'Cancel' }).click()
  await first.getByRole('status').getByText('cancelled').waitFor()
})
