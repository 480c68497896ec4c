/**
 * A tab of Chromium on a dashboard. The tests of a file share one tab, and each has a store and a server of its own.
 *
 * A test fails if its tab has logged an error, broken its Content-Security-Policy, opened an alert or called another origin.
 */
import axe from 'axe-core'
import type { Backend } from 'millrace'
import type { Browser, Locator, Page, Request } from 'playwright-core'
import { afterAll, expect, onTestFinished, vi } from 'vitest'
import { type ServeOptions, serveStore } from '../../../src/cli/serve.ts'
import { launchChromium } from '../chromium.ts'
import { HANG_MS } from '../real-time.ts'
import { ignoreStalls } from '../steady-clock.ts'
import { gate } from '../wait.ts'

export const [WIDE, NARROW] = [1280, 390]

type Role = Parameters<Page['getByRole']>[0]

/** The text on the screen, on one line. It is empty while there is no such element. */
export async function textOf(elements: Locator): Promise<string> {
  return (await elements.allInnerTexts()).join(' ').replace(/[ \n\t]+/g, ' ')
}

/** Runs `millrace serve` until the test ends. Fulfils with the address that it prints. */
export async function serve(backend: Backend, options: Partial<ServeOptions> = {}): Promise<string> {
  const [printed, stop] = [gate<string>(), new AbortController()]
  const write = vi.spyOn(process.stdout, 'write').mockImplementation((line) => {
    printed.open(String(line).trim())
    return true
  })
  const serving = serveStore(backend, { host: '127.0.0.1', port: 0, ...options }, stop.signal)
  serving.catch(printed.fail)
  onTestFinished(() => {
    stop.abort()
    return serving
  })
  return await printed.promise.finally(() => write.mockRestore())
}

/** Call it at the top of a file. The browser starts with the first test that needs it. */
export function useBrowser() {
  ignoreStalls()
  let browser: Promise<Browser> | undefined
  let shared: Promise<Page> | undefined
  afterAll(async () => (await browser)?.close())
  const newPage = async () => {
    browser ??= launchChromium()
    const page = await (await browser).newPage({ viewport: { width: WIDE, height: 844 }, reducedMotion: 'reduce' })
    page.setDefaultTimeout(HANG_MS)
    await page.addInitScript("addEventListener('securitypolicyviolation', (event) => console.error(event.blockedURI))")
    return page
  }
  return {
    /** Opens the address in the shared tab, and then goes to the view. */
    async open(address: string, view = ''): Promise<Tab> {
      shared ??= newPage()
      const tab = new Tab(await shared, address)
      await tab.load(view)
      return tab
    },
    /** A blank tab for a test that closes it, or that changes its clock or its cookies. */
    async newTab(address: string): Promise<Tab> {
      const page = await newPage()
      onTestFinished(() => page.close())
      return new Tab(page, address)
    },
  }
}

export class Tab {
  readonly page: Page
  readonly #requests: Request[] = []
  readonly #address: string
  readonly #faults: string[] = []
  #expected: RegExp | undefined

  constructor(page: Page, address: string) {
    this.page = page
    this.#address = address
    page.on('pageerror', (error) => this.#faults.push(String(error)))
    page.on('console', (message) => message.type() === 'error' && this.#faults.push(message.text()))
    page.on('dialog', (dialog) => {
      if (dialog.type() === 'beforeunload') return dialog.accept()
      this.#faults.push(`a script has opened a dialog: ${dialog.message()}`)
      return dialog.dismiss()
    })
    page.on('request', (request) => this.#requests.push(request))
    onTestFinished(() => this.#end())
  }

  async #end(): Promise<void> {
    // Otherwise the page would go on polling a server that has closed.
    if (!this.page.isClosed()) await this.page.goto('about:blank')
    for (const event of ['pageerror', 'console', 'dialog', 'request']) this.page.removeAllListeners(event)
    const foreign = this.requests.filter((url) => new URL(url).origin !== new URL(this.#address).origin)
    expect([...this.#faults, ...foreign].filter((fault) => !this.#expected?.test(fault))).toEqual([])
  }

  /** Chromium logs each refused request as an error, so a test names the ones that it causes. */
  expectFaults(pattern: RegExp): void {
    this.#expected = pattern
  }

  async load(view = ''): Promise<void> {
    await this.page.goto(this.#address)
    if (view) await this.go(view)
  }

  /** As if the user typed the view into the address. */
  async go(view: string): Promise<void> {
    await this.page.goto(new URL(`#/${view}`, this.#address).href)
  }

  /** The URLs that the tab has requested. */
  get requests(): string[] {
    return this.#requests.map((request) => request.url())
  }

  async waitForAnswers(): Promise<void> {
    await Promise.all(this.#requests.map((request) => request.response()))
  }

  get fragment(): string {
    return new URL(this.page.url()).hash
  }

  /** A string must be the whole name. */
  get(role: Role, name?: string | RegExp, within: Page | Locator = this.page): Locator {
    return within.getByRole(role, name === undefined ? {} : { name, exact: true })
  }

  /** The row of a table whose first cell has this link. */
  row(name: string): Locator {
    return this.get('row').filter({ has: this.get('link', name) })
  }

  press(name: string | RegExp, within?: Locator): Promise<void> {
    return this.get('button', name, within).click()
  }

  follow(name: string | RegExp, within?: Locator): Promise<void> {
    return this.get('link', name, within).first().click()
  }

  confirm(name: string): Promise<void> {
    return this.press(name, this.get('dialog'))
  }

  async enter(label: string, text: string): Promise<void> {
    const field = this.page.getByLabel(label, { exact: true })
    await field.fill(text)
    await field.press('Enter')
  }

  /** Waits until the text is on the screen. */
  async sees(text: string | RegExp, within: Locator = this.page.locator('body')): Promise<void> {
    await expect.poll(() => textOf(within), { interval: 150 }).toMatch(text)
  }

  /** Waits until the elements have exactly these texts, in this order. */
  async lists(elements: Locator, texts: readonly unknown[]): Promise<void> {
    await expect.poll(() => elements.allInnerTexts(), { interval: 150 }).toEqual(texts)
  }

  /** The first link in each row of a table. */
  namesIn(table: string): Locator {
    return this.get('table', table).getByRole('rowheader').getByRole('link')
  }

  /** Waits until no part of the view is loading, and returns all its text. */
  async text(): Promise<string> {
    await this.get('heading').first().waitFor()
    await this.page.getByText('Loading…').first().waitFor({ state: 'detached' })
    return await textOf(this.page.locator('body'))
  }

  /** Returns the serious findings of axe-core, and whether the view scrolls sideways. Puts width and theme back. */
  async flaws(width: number, colorScheme: 'light' | 'dark'): Promise<string[]> {
    const { page } = this
    await Promise.all([page.setViewportSize({ width, height: 844 }), page.emulateMedia({ colorScheme })])
    try {
      await this.text()
      if (await page.evaluate('typeof axe === "undefined"')) await page.evaluate(axe.source)
      const { violations } = await page.evaluate<axe.AxeResults>('axe.run({ resultTypes: ["violations"] })')
      const flaws = violations
        .filter(({ impact }) => impact === 'serious' || impact === 'critical')
        .map(({ id, nodes }) => `${id}: ${nodes[0]?.html} ${nodes[0]?.failureSummary}`)
      if (await page.evaluate('document.documentElement.scrollWidth > innerWidth')) flaws.push('it scrolls sideways')
      return flaws.map((flaw) => `${this.fragment}, ${width} px, ${colorScheme}: ${flaw}`)
    } finally {
      await Promise.all([page.setViewportSize({ width: WIDE, height: 844 }), page.emulateMedia({ colorScheme: null })])
    }
  }
}
