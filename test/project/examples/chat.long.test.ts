/** The chat room in Chromium. Ada and Bob use two server processes, and Bob's network is a proxy that can fail. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { STEADY } from '../../support/child.ts'
import { launchChromium } from '../../support/chromium.ts'
import { HANG_MS } from '../../support/real-time.ts'
import { reservePort } from '../../support/servers/free-ports.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'

const browser = await launchChromium()
afterAll(() => browser.close())
const program = await bundled(new URL('../../../examples/chat/server.ts', import.meta.url))
copyFileSync(new URL('../../../examples/chat/index.html', import.meta.url), join(dirname(program), 'index.html'))

async function startServer(redisUrl: string, port = 0) {
  const env = { ...process.env, REDIS_URL: redisUrl, PORT: String(port) }
  const child = spawn(process.execPath, [STEADY, program], { env, stdio: ['ignore', 'pipe', 'inherit'] })
  const closed = once(child, 'close')
  const kill = async () => {
    child.kill('SIGKILL')
    await closed
  }
  onTestFinished(kill)
  const url = String(await Promise.race([once(child.stdout, 'data'), closed])).trim()
  expect(url).toMatch(/^http:\/\/127\.0\.0\.1:\d+$/)
  const post = async (name: string, body: string, origin = url) =>
    (await fetch(`${url}/messages?name=${name}`, { method: 'POST', body, headers: { origin } })).status
  return { port: Number(new URL(url).port), kill, post }
}

async function openRoom() {
  const [redis, { port, release }] = await Promise.all([startRedis(), reservePort()])
  onTestFinished(() => redis.stop().then(release))
  const [first, second] = await Promise.all([startServer(redis.url), startServer(redis.url, port)])
  const network = await startTcpProxy(port)
  onTestFinished(() => network.stop())
  const window = await browser.newContext()
  window.setDefaultTimeout(HANG_MS)
  onTestFinished(() => window.close())
  const openTab = async (name: string, { port }: { port: number }) => {
    const tab = await window.newPage()
    await tab.goto(`http://127.0.0.1:${port}/?${new URLSearchParams({ name })}`)
    await tab.locator('button:enabled').waitFor()
    return tab
  }
  const [ada, bob] = await Promise.all([openTab('Ada', first), openTab('Bob', network)])
  await expectPeople(ada, ['Ada', 'Bob'])
  return { redis, first, second, network, openTab, ada, bob }
}

const expectTexts = (selector: string) => (tab: Page, texts: string[]) =>
  expect.poll(() => tab.locator(selector).allTextContents()).toEqual(texts)
const expectPeople = expectTexts('#people li')
const expectLog = expectTexts('#log p')

async function say(tab: Page, text: string): Promise<void> {
  await tab.getByLabel('Message').fill(text)
  await tab.getByLabel('Message').press('Enter')
  await tab.getByRole('log').getByText(text).waitFor()
}

it('shows who is here after a late join, a close and a kill, and shows input as text', async () => {
  const { redis, first, second, network, openTab, ada, bob } = await openRoom()
  expect(await first.post('x'.repeat(25), 'hello')).toBe(400)
  expect(await first.post('Eve', 'x'.repeat(501))).toBe(400)
  expect(await first.post('Eve', 'hello', 'http://other.example')).toBe(403)
  expect(await first.post('Eve', 'x'.repeat(2_001))).toBe(413)

  const name = '<i>'.padEnd(24, '水')
  const late = await openTab(name, second)
  await say(late, '<img src=x>')
  for (const tab of [ada, bob, late]) {
    await expectPeople(tab, [name, 'Ada', 'Bob'])
    await expectLog(tab, [`${name} <img src=x>`])
  }
  await late.close()
  await expectPeople(ada, ['Ada', 'Bob'])

  // Bob shows this message, but his server dies without the receipt.
  network.hold('requests')
  await say(ada, 'before')
  await second.kill()
  network.resetAll()
  network.resume()
  await say(ada, 'after')
  await expectPeople(ada, ['Ada'])
  await expectPeople(bob, [])

  await startServer(redis.url, second.port)
  await expectLog(bob, [`${name} <img src=x>`, 'Ada before', 'Ada after'])
  for (const tab of [ada, bob]) await expectPeople(tab, ['Ada', 'Bob'])
})

it('gives a tab the messages that it missed in a cut, or a notice of the gap', async () => {
  const { redis, first, network, ada, bob } = await openRoom()
  const cut = async () => {
    await network.refuse()
    network.resetAll()
    await expectPeople(ada, ['Ada'])
  }

  // The server writes the first message to a connection that is dead already.
  network.hold()
  await say(ada, 'one')
  await cut()
  await say(ada, 'two')
  network.resume()
  await network.accept()
  const log = ['Ada one', 'Ada two']
  await expectLog(bob, log)
  await expectPeople(ada, ['Ada', 'Bob'])

  // Bob's group is gone, as after five minutes away.
  await cut()
  await redis.command('FLUSHALL')
  await network.accept()
  log.push('You may have missed messages.')
  await expectLog(bob, log)
  await bob.locator('button:enabled').waitFor()
  await expectPeople(ada, ['Ada', 'Bob'])

  // Bob's group holds 50 messages.
  await cut()
  await ada.close()
  const texts = Array.from({ length: 53 }, (_, n) => String(n))
  for (const text of texts) await first.post('Ada', text)
  await network.accept()
  await expectLog(bob, [...log, 'You missed 3 of the messages.', ...texts.slice(3).map((text) => `Ada ${text}`)])
})
