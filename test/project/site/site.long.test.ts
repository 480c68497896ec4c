/** Builds the site as the workflow does, below a path. Then checks its links, and reads and searches it in Chromium. */
import { exec } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import express from 'express'
import type { Browser, Page } from 'playwright-core'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { programFor } from '../../../src/cli/program.ts'
import { launchChromium } from '../../support/chromium.ts'
import { documentsIn } from '../../support/house/documents.ts'
import { ROOT } from '../../support/package/run.ts'
import { HANG_MS } from '../../support/real-time.ts'

const BASE = '/millrace/'
const BUILT = join(ROOT, 'site/.vitepress/dist')
/** The build takes two minutes of a slow core, and shares that core with other tests. */
const BUILD_MS = 1_200_000
const PHONE = { width: 375, height: 700 }

let output: string
let browser: Browser
let site: string

const read = (path: string) => readFileSync(join(BUILT, path), 'utf8')
const builtPages = () =>
  readdirSync(BUILT, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.html') && isFile(path))
const isFile = (path: string) => statSync(join(BUILT, path), { throwIfNoEntry: false })?.isFile() ?? false

beforeAll(async () => {
  // Vitest sets NODE_ENV to `test`, with which Vite would build for development.
  const env = { ...process.env, SITE_BASE: BASE, NODE_ENV: 'production' }
  output = (await promisify(exec)('npm run docs:build 2>&1', { cwd: ROOT, env }).catch(withOutput)).stdout
  const server = express()
    .use(BASE, express.static(BUILT, { dotfiles: 'allow' }))
    .listen(0, '127.0.0.1')
  await once(server, 'listening')
  site = `http://127.0.0.1:${server.address().port}${BASE}`
  browser = await launchChromium()
  return () => browser.close().then(() => server.close())
}, BUILD_MS)

function withOutput(error: Error & { stdout: string }): never {
  throw new Error(`${error.message}\n${error.stdout}`)
}

/** The test fails if the page throws, logs an error, or asks another host. */
async function open(path: string, viewport = { width: 1280, height: 800 }): Promise<Page> {
  const page = await browser.newPage({ viewport })
  const problems: string[] = []
  page.setDefaultTimeout(HANG_MS)
  page.on('pageerror', ({ message }) => problems.push(message))
  page.on('console', (line) => line.type() === 'error' && problems.push(line.text()))
  await page.route(
    (url) => !url.href.startsWith(site),
    (route) => route.abort(),
  )
  onTestFinished(async () => {
    // A load that the close aborts is no problem of the page.
    const before = [...problems]
    await page.close()
    expect(before).toEqual([])
  })
  await page.goto(site + path)
  // Until Vue has taken the page over, its buttons do nothing.
  await page.waitForFunction(() => '__vue_app__' in document.querySelector('#app'))
  return page
}

async function openSearch(): Promise<Page> {
  const page = await open('')
  await page.getByRole('button', { name: 'Search' }).click()
  return page
}

async function search(page: Page, words: string): Promise<void> {
  const [input, mark] = [page.locator('#localsearch-input'), page.locator('#localsearch-list mark').first()]
  // The marks of an earlier search must go first, or they would pass for those of this one.
  await input.clear()
  await mark.waitFor({ state: 'detached' })
  await input.fill(words)
  // The search draws its list again when it has loaded the excerpts, which have links too. The marks come last.
  await mark.waitFor()
}

it('builds without a warning, such as that of a type which is used but not exported', () => {
  expect(output.split('\n').filter((line) => /\[warning\]|\(!\)|is not loaded/.test(line))).toEqual([])
})

it('has generators that compile', async () => {
  await promisify(exec)('npx --no -- tsc -p site', { cwd: ROOT }).catch(withOutput)
})

it('has no link, anchor or image that leads nowhere', () => {
  const pages = new Map(builtPages().map((path) => [path, read(path)]))
  const links = [...pages].flatMap(([path, html]) =>
    [...html.matchAll(/<[^>]* (?:href|src)="(?!https?:|data:)([^"]*)"/g)].map(([, link]) => ({ path, link })),
  )
  const broken = links.filter(({ path, link }) => {
    const { pathname, hash } = new URL(link, site + path)
    const file = decodeURIComponent(pathname.replace(/\/$/, '/index.html')).slice(BASE.length)
    if (!pathname.startsWith(BASE) || !(pages.has(file) || isFile(file))) return true
    return hash !== '' && !pages.get(file)?.includes(` id="${decodeURIComponent(hash.slice(1))}"`)
  })

  expect(links.filter(({ link }) => link.includes('reference/api/')).length).toBeGreaterThan(1_000)
  expect(broken).toEqual([])
})

it('lists each page of the docs in the sidebar and in llms.txt, whose links lead to Markdown', () => {
  const pages = documentsIn(ROOT).filter((path) => path.startsWith('docs/') && path !== 'docs/README.md')
  const paths = pages.map((path) => path.replace('README', 'index'))
  const listed = [...read('llms.txt').matchAll(/\]\((.*)\)/g)].map(([, path]) => path)
  const [sidebar] = /<aside class="VPSidebar.*?<\/aside>/s.exec(read('index.html'))

  expect(paths.filter((path) => !listed.includes(path))).toEqual([])
  expect(paths.filter((path) => !sidebar.includes(`"${BASE}${path.replace(/md$/, 'html')}"`))).toEqual([])
  expect(listed.filter((path) => !read(path).startsWith('# '))).toEqual([])
})

it('documents the driver contract only at millrace/driver, and no deprecated name', () => {
  const root = read('reference/api/queues.md') + read('reference/api/pipelines.md')

  expect(read('reference/api/driver.md')).toContain('\n## QueueDriver\n')
  expect(root).toContain('\n## deadLetter()\n')
  expect(root).not.toMatch(/^## (QueueDriver|MAX_PRIORITY|Processed|replied)\b|partition\?/m)
})

it('lists the options of a worker by use', () => {
  expect(read('reference/api/pipelines.md')).toMatch(/interface QueueWorkerOptions.*\n {2}concurrency.*\n {2}timeoutMs/)
})

it('draws the diagram of a stop on the front page', () => {
  expect(read('index.html')).toContain('claim c: c from frame 5 to 8 released')
})

it('names an Observable in a signature', () => {
  expect(read('reference/api/pipelines.md')).toContain('(source: Observable<')
})

it('documents each verb and each route', () => {
  const { paths } = JSON.parse(readFileSync(join(ROOT, 'src/http/dashboard/openapi.json'), 'utf8'))

  for (const verb of programFor([]).commands)
    expect(read('reference/command.md')).toContain(`Usage: millrace ${verb.name()}`)
  for (const path of Object.keys(paths)) expect(read('reference/http.md')).toContain(` ${path}\n`)
})

it('gives a limit its unit, and a finding its comment and its remedy', () => {
  expect(read('reference/limits.md')).toMatch(/^\| 256\sMiB \| .*history/m)
  expect(read('reference/findings.md')).toMatch(
    /`paused`\n\nThe queue (.+\n)+\n> The queue is paused.*\n>\n> \*\*Remedy:\*\* Resume/,
  )
})

it('gives a warning its meaning, and the way to turn it off', () => {
  expect(read('reference/warnings.md')).toMatch(
    /`MILLRACE_FAILED`\n\nAn attempt (.+\n)+\n\*\*Intended:\*\* pass `onFailure`/,
  )
})

it.each([
  ['maxDeliveries', 'reference/api/queues.html#QueueOptions.maxDeliveries'],
  ['cancelSweep', 'reference/api/testing.html#cancelSweep'],
  ['ERR_MILLRACE_QUEUE_FULL', 'reference/api/errors.html#QueueFullError'],
  ['falling behind', 'reference/findings.html#falling-behind'],
  ['dead letters', 'docs/manual/dead-letters.html#list-and-retry-dead-letters'],
])('a search for %s leads to %s', async (words, address) => {
  const page = await openSearch()
  await search(page, words)
  await page.locator(`#localsearch-list li:nth-child(-n+5) a.result[href="${BASE}${address}"]`).click()

  await page.waitForURL(site + address)
  await page.locator(`[id="${address.split('#')[1]}"]`).waitFor()
})

const ANSWERS = [
  ['how do I retry a failed job', 'docs/guide/3-failures.html'],
  ['how can I run a job every day', 'docs/guide/7-schedules.html'],
  ['how do I cancel a running workflow', 'docs/manual/workflow-failures.html'],
  ['nack', 'docs/manual/failures.html#nack-or-postpone-a-message'],
  ['fake timers', 'docs/manual/testing.html#fake-timers'],
  ['firstValueFrom', 'docs/manual/rxjs.html'],
  ['edit payload', 'docs/manual/dead-letters.html'],
  ['my API is down', 'docs/manual/outages.html'],
  ['one tenant floods the queue', 'docs/manual/many-tenants.html'],
  ['mergeMap', 'reference/api/pipelines.html#mergeMap'],
  ['drain', 'reference/api/pipelines.html#drain'],
  ['queue.work', 'reference/api/queues.html#Queue.work'],
]

it("has the answer to a user's words among the first three results", async () => {
  // The searches share a tab, because loading the index takes longer than a search.
  const page = await openSearch()
  const results = page.locator('#localsearch-list li:nth-child(-n+3) a.result')
  for (const [words, address] of ANSWERS) {
    await search(page, words)
    const links = await results.evaluateAll((all) => all.map((link) => link.getAttribute('href')))

    expect.soft([...links, ...links.map((link) => link.split('#')[0])], words).toContain(BASE + address)
  }
})

it('links a name in backticks to the reference, and a signature to its types', async () => {
  const page = await open('docs/guide/1-first-queue.html')
  await page
    .locator('a.name', { hasText: /^queue\.runWorker\b/ })
    .first()
    .click()
  await page.waitForURL(`${site}reference/api/queues.html#Queue.runWorker`)

  await page.locator('[id="Queue.runWorker"] + .signature a', { hasText: 'QueueWorkerOptions' }).click()
  await page.waitForURL(`${site}reference/api/pipelines.html#QueueWorkerOptions`)
})

it.each([
  ['examples/', '01-worker.ts', 'examples/01-worker.ts'],
  ['docs/contributing/guarantees.html', 'src/engine/source/stopping.ts', 'src/engine/source/stopping.ts'],
])('shows the file that %s points at', async (path, link, file) => {
  const page = await open(path)
  await page.getByRole('link', { name: link }).first().click()
  await page.getByRole('heading', { name: file }).waitFor()

  expect(await page.locator('main pre').textContent()).toBe(readFileSync(join(ROOT, file), 'utf8').trimEnd())
})

// Only the reference has the second diagram of `mapPayload`, and only the manual has the two diagrams of ageing.
it.each([
  ['docs/manual/operators', 0],
  ['reference/api/pipelines', 1 - 2],
])('draws each marble diagram of %s', async (path, more) => {
  const page = await open(`${path}.html`)
  const picture = page.getByRole('img', { name: 'claim d: d from frame 6 to 10 released' })
  const boxes = ['.call.aborted', '.claim.released', '.stop'].map((shape) => picture.locator(shape).boundingBox())
  const [call, claim, stop] = await Promise.all(boxes)

  expect(await page.locator('.diagram').count()).toBe(
    read('docs/manual/operators.md').match(/^claim a /gm).length + more,
  )
  expect([call.x, call.width]).toEqual([claim.x, claim.width])
  expect(claim.x + claim.width).toBeCloseTo(stop.x)
})

it.each(['', 'docs/guarantees.html', 'docs/manual/operators.html', 'reference/api/queues.html', 'reference/http.html'])(
  'fits "%s" on a phone',
  async (path) => {
    const page = await open(path, PHONE)
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width)
  },
)

it('shows the outline of a long page beside its text on a laptop', async () => {
  const page = await open('docs/manual/outages.html')
  const entry = await page.locator('.aside').getByRole('link', { name: 'A service that returns 429' }).boundingBox()
  const text = await page.locator('main').boundingBox()

  expect(entry.x).toBeGreaterThan(text.x + text.width)
  expect(entry.x + entry.width).toBeLessThanOrEqual(page.viewportSize().width)
})

// A scroll bar takes 15 pixels of the window. The layout changes at 1,280 and at 1,536 pixels.
it.each([1280 - 15, 1280, 1536])(
  'fits the code of the README, the guide and the manual in %i pixels',
  async (width) => {
    const page = await open('', { width, height: 800 })
    const paths = builtPages().filter((path) => /^(index|docs.(guide|manual))/.test(path))
    const blocks = paths.flatMap((path) => read(path).match(/<div class="language-.*?<\/div>/gs) ?? [])
    // All pages have the same column, so one page can measure all blocks.
    const cutOff = await page.locator('main .vp-doc').evaluate((column, html) => {
      column.innerHTML = html
      return [...column.querySelectorAll('pre')]
        .filter((block) => block.scrollWidth > block.clientWidth)
        .map((block) => block.textContent.split('\n').sort((a, b) => b.length - a.length)[0])
    }, blocks.join(''))

    expect(blocks.length).toBeGreaterThan(100)
    expect(cutOff).toEqual([])
  },
)
