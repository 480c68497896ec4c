/**
 * Takes screenshots of the dashboard on the demo's shop: each view, light and dark, wide and narrow. Also of the bad day, of an
 * empty store, and of a Redis that has stopped. Checks each with axe-core, and ends with code 1 after a violation or an error in the page.
 *
 *   npm run screenshots              all, into screenshots/, and the pictures of the docs
 *   npm run screenshots -- dead run  only those whose name has one of these words
 */
import { execSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import axe from 'axe-core'
import type { Backend } from 'millrace'
import { dashboard } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { chromium, type Page } from 'playwright-core'
import { playBadDays } from '../demo/operate/bad-days.ts'
import { Shop } from '../demo/operate/shop.ts'
import { startRedis } from '../test/support/servers/redis-server.ts'

const FOLDER = join(import.meta.dirname, '../screenshots')
const README_PICTURE = join(import.meta.dirname, '../docs/images/dashboard.png')
const RUN_PICTURE = join(import.meta.dirname, '../docs/images/run.png')
const PIPELINE_PICTURE = join(import.meta.dirname, '../docs/images/bad-day.png')
const KEY = crypto.randomUUID()
const WIDTHS = { wide: 1280, narrow: 390 }
/** The charts and the findings need some history. */
const WARM_UP_MS = 65_000

/** The address of each view of the shop, and a button to press there. */
const SHOP: Record<string, readonly [address: string, button?: string]> = {
  overview: [''],
  queue: ['queues/thumbnails'],
  'queue-delayed': ['queues/review-reminders?state=delayed'],
  'queue-retries': ['queues/labels?state=retries'],
  'queue-give-up': ['queues/labels?state=retries', 'Give up'],
  'queue-stuck': ['queues/invoices?state=claimed'],
  'queue-search': ['queues/payouts?search=CHF'],
  'queue-finished': ['queues/thumbnails?state=finished'],
  'message-finished': ['queues/thumbnails/messages/photo-960'],
  'message-claimed': ['queues/invoices/messages/invoice-1003'],
  'message-dead': ['queues/payouts/messages/payout-1001'],
  'dead-queues': ['dead'],
  'dead-letters': ['queues/payouts/dead'],
  'dead-group': [
    `queues/payouts/dead?${new URLSearchParams({ error: 'RangeError: no exchange rate for CHF in payout #' })}`,
  ],
  'dead-requeue': ['queues/payouts/dead', 'Requeue all'],
  workflows: ['workflows'],
  workflow: ['workflows/order'],
  'run-waiting': ['workflows/order/runs/order-999'],
  'run-send': ['workflows/order/runs/order-999', 'Send value'],
  'run-failed': ['workflows/order/runs/order-998'],
  'run-done': ['workflows/order/runs/order-1001'],
  schedules: ['schedules'],
  'not-found': ['queues/no-such-queue'],
}
const LISTS = { overview: '', dead: 'dead', workflows: 'workflows', schedules: 'schedules' }

const words = process.argv.slice(2)
const isWanted = (name: string) => words.length === 0 || words.some((word) => name.includes(word))
const executablePath = execSync('command -v "$MILLRACE_CHROMIUM" || command -v chromium', { encoding: 'utf8' }).trim()
const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] })
mkdirSync(FOLDER, { recursive: true })
try {
  await shootShop()
  if (isWanted('bad-day')) await shootBadDay()
  await shootEmptyStore()
  if (Object.keys(LISTS).some((name) => isWanted(`down-${name}`))) await shootOutage()
} finally {
  await browser.close()
}

async function shootShop(): Promise<void> {
  const views = Object.entries(SHOP).filter(([name]) => isWanted(name))
  if (views.length === 0) return
  const folder = mkdtempSync(join(tmpdir(), 'millrace-screenshots-'))
  const backend = sqliteBackend(join(folder, 'shop.db'))
  const shop = new Shop(backend)
  await shop.open()
  await onDashboard(backend, async (open) => {
    // An open tab keeps the server sampling.
    const overview = await open('')
    await sleep(WARM_UP_MS)
    if (isWanted('overview')) await shootForReadme(overview)
    for (const [name, [address, button]] of views) {
      const page = await open(address)
      if (button) await page.getByRole('button', { name: button }).click()
      if (button) await page.locator('dialog [type=submit]').waitFor()
      if (name === 'run-done') await page.screenshot({ path: RUN_PICTURE, fullPage: true })
      await shoot(name, page)
    }
  })
  await shop.close()
  await backend.close()
  rmSync(folder, { recursive: true })
}

/** The picture ends above the healthy queues. */
async function shootForReadme(page: Page): Promise<void> {
  const others = await page.getByRole('region', { name: 'Other queues' }).boundingBox()
  const clip = { x: 0, y: 0, width: WIDTHS.wide, height: Math.floor(others?.y ?? 900) - 1 }
  await page.screenshot({ path: README_PICTURE, clip, fullPage: true })
}

/** The picture shows the pipeline when the calls of the hanging tenant have timed out. */
async function shootBadDay(): Promise<void> {
  const redis = await startRedis()
  const backend = redisBackend(redis.url)
  const stop = new AbortController()
  const days = playBadDays(redis.url, stop.signal)
  await onDashboard(backend, async (open) => {
    const page = await open('queues/files', { deviceScaleFactor: 1.5 })
    const pipeline = page.locator('.pipeline', { hasText: '3 workers' })
    await pipeline.getByText('ran longer than').waitFor({ timeout: 90_000 })
    await pipeline.screenshot({ path: PIPELINE_PICTURE })
    await shoot('bad-day', page)
  })
  stop.abort()
  await days
  await backend.close()
  await redis.stop()
}

async function shootEmptyStore(): Promise<void> {
  await onDashboard(memoryBackend(), async (open) => {
    for (const [name, address] of Object.entries(LISTS))
      if (isWanted(`empty-${name}`)) await shoot(`empty-${name}`, await open(address))
    if (!isWanted('no-key')) return
    const page = await open('')
    await page.getByRole('button', { name: 'Forget the key' }).click()
    await page.locator('dialog [type=submit]').click()
    await page.getByLabel('Key', { exact: true }).waitFor()
    await shoot('no-key', page)
  })
}

async function shootOutage(): Promise<void> {
  const redis = await startRedis()
  const backend = redisBackend(redis.url)
  const shop = new Shop(backend)
  await shop.open()
  await onDashboard(backend, async (open) => {
    const before = { overview: await open(''), queue: await open('queues/emails') }
    await before.overview.getByText('No worker', { exact: true }).first().waitFor()
    await shop.close()
    await redis.stop()
    const shootAlert = async (name: string, page: Page) => {
      if (!isWanted(name)) return
      await page.getByRole('alert').first().waitFor({ timeout: 90_000 })
      await shoot(name, page)
    }
    for (const [name, page] of Object.entries(before)) await shootAlert(`down-old-${name}`, page)
    for (const [name, address] of Object.entries(LISTS)) await shootAlert(`down-${name}`, await open(address))
  })
  await backend.close()
}

type Open = (address: string, options?: { deviceScaleFactor: number }) => Promise<Page>

async function onDashboard(backend: Backend, use: (open: Open) => Promise<void>): Promise<void> {
  const ops = dashboard({
    backend,
    authorize: ({ action, request }) => action === 'page' || request.headers.get('authorization') === `Bearer ${KEY}`,
  })
  const server = createServer((request, response) => void ops.listener(request, response)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  await use(async (address, options) => {
    const page = await browser.newPage({
      viewport: { width: WIDTHS.wide, height: 900 },
      reducedMotion: 'reduce',
      ...options,
    })
    page.on('pageerror', (error) => complain(`#/${address}`, error.message))
    await page.goto(`${url}#key=${KEY}`)
    await page.goto(`${url}#/${address}`)
    await page.locator('h1').waitFor()
    await page.locator('.loading').first().waitFor({ state: 'detached', timeout: 90_000 })
    return page
  })
  await Promise.all(browser.contexts().map((context) => context.close()))
  await ops.close()
  server.close()
}

/** Takes the four pictures of one view, and closes it. */
async function shoot(name: string, page: Page): Promise<void> {
  await page.evaluate(axe.source)
  const fullPage = (await page.locator('dialog').count()) === 0
  for (const [size, width] of Object.entries(WIDTHS)) {
    for (const colorScheme of ['light', 'dark'] as const) {
      const title = `${name}.${size}.${colorScheme}`
      await page.setViewportSize({ width, height: 844 })
      await page.emulateMedia({ colorScheme })
      const { violations } = await page.evaluate<axe.AxeResults>('axe.run({ resultTypes: ["violations"] })')
      for (const { id, nodes } of violations) complain(title, `${id}: ${nodes[0]?.html} ${nodes[0]?.failureSummary}`)
      if (await page.evaluate('document.documentElement.scrollWidth > innerWidth'))
        complain(title, 'it scrolls sideways')
      await page.screenshot({ path: join(FOLDER, `${title}.png`), fullPage })
    }
  }
  await page.close()
  console.log(name)
}

function complain(place: string, fault: string): void {
  console.error(`${place}: ${fault}`)
  process.exitCode = 1
}
