import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { launchChromium } from '../../support/chromium.ts'
import { HANG_MS } from '../../support/real-time.ts'
import { reservePort } from '../../support/servers/free-ports.ts'

const program = await bundled(new URL('../../../examples/agent/server.ts', import.meta.url))
const cwd = dirname(program)
copyFileSync(new URL('../../../examples/agent/index.html', import.meta.url), join(cwd, 'index.html'))

/** Fulfils with the function that kills the server. */
async function startServer(port: number) {
  const env = { ...process.env, PORT: String(port) }
  const child = spawn(process.execPath, [program], { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] })
  const closed = once(child, 'close')
  const kill = async () => {
    child.kill('SIGKILL')
    await closed
  }
  onTestFinished(kill)
  expect(String(await Promise.race([once(child.stdout, 'data'), closed]))).toContain(`:${port}`)
  return kill
}

it('the agent streams its words to the page, and books after a kill and an approval', async () => {
  const [browser, { port, release }] = await Promise.all([launchChromium(), reservePort()])
  onTestFinished(() => browser.close().then(release))
  const [kill, tab] = await Promise.all([startServer(port), browser.newPage()])
  tab.setDefaultTimeout(HANG_MS)
  await tab.goto(`http://127.0.0.1:${port}`)
  await tab.getByLabel('City').fill('<b>Oslo')
  await tab.getByLabel('City').press('Enter')
  await tab.getByRole('button', { name: 'Book' }).waitFor()
  await kill()
  await startServer(port)
  await tab.getByRole('button', { name: 'Book' }).click()
  await expect
    .poll(() => tab.locator('li').allInnerTexts())
    .toEqual([
      'Let me look for a trip to <b>Oslo.',
      'done',
      'done',
      'I found a flight for €90 and a room for €70.',
      'done',
      'done',
      'Your trip to <b>Oslo is booked.',
    ])
})
