/** The page and the routes of `fan-out.md` in Chromium. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { runEvents } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { expect, it, onTestFinished } from 'vitest'
import { launchChromium } from '../../support/chromium.ts'
import { blocksOf } from '../../support/examples/document-code.ts'
import { programOf } from '../../support/examples/recipes/excerpt.ts'
import { HANG_MS } from '../../support/real-time.ts'
import { on, range } from '../../support/workflow/world.ts'

const [html] = blocksOf(readFileSync(new URL('../../../docs/manual/fan-out.md', import.meta.url), 'utf8'), 'html')

it('the bar follows a map, and the button cancels its run', () =>
  on(memoryBackend(), async ({ task, flow }) => {
    const save = task<number, void>()
    const imports = flow((run) => run.mapSettled('rows', save, range(10), { concurrency: 2 }))
    const app = new Hono().get('/', (c) => c.html(html))
    await programOf({ page: 'manual/fan-out', from: "app.get('/imports/:id'" })({ app, imports, runEvents })
    const server = serve({ fetch: app.fetch, hostname: '127.0.0.1', port: 0 })
    onTestFinished(() => void server.close())
    await once(server, 'listening')
    const browser = await launchChromium()
    onTestFinished(() => browser.close())
    const tab = await browser.newPage()
    tab.setDefaultTimeout(HANG_MS)
    const untilLabel = (text: string) => tab.getByRole('status').getByText(text, { exact: true }).waitFor()

    await tab.goto(`http://127.0.0.1:${server.address().port}/?id=${(await imports.start(null)).id}`)
    await untilLabel('0 of 10 saved')
    for (const _ of range(4)) await (await save.receive()).ack()
    await untilLabel('4 of 10 saved')
    expect(await tab.getByRole('progressbar').evaluate((bar) => bar.value)).toBe(0.4)

    await tab.getByRole('button', { name: 'Cancel' }).click()
    await untilLabel('4 of 10 saved (cancelled)')
    expect(await save.size()).toBe(0)
  }))
