/** Each button that starts or deletes work does so once: after a double click, beside a second operator, and on an old view. */
import express from 'express'
import type { Backend } from 'millrace'
import { dashboard } from 'millrace/http'
import { expect, it, onTestFinished } from 'vitest'
import { listening } from '../support/http/mounted/mounts.ts'
import { OTHER_SCENES } from '../support/page/scenes/others.ts'
import { QUEUE_SCENES } from '../support/page/scenes/queues.ts'
import type { Scene } from '../support/page/scenes/scene.ts'
import { type Tab, useBrowser } from '../support/page/tab.real-time.ts'

const { newTab } = useBrowser()

/** Goes up to the last button, and returns it. The view then stays as it is. */
async function aim(tab: Tab, { view, within, buttons }: Scene) {
  const place = within ? tab.get('region', within) : tab.page
  const find = async (name: string) =>
    tab.get(
      'button',
      name,
      (await tab.get('dialog').count()) ? tab.get('dialog') : name === buttons[0] ? place : tab.page,
    )
  await tab.load(view)
  await tab
    .get(
      'button',
      buttons.find((each) => typeof each === 'string'),
      place,
    )
    .waitFor()
  await tab.press(/Pause live updates/)
  for (const step of buttons.slice(0, -1)) {
    if (typeof step === 'string') await (await find(step)).click()
    else if (step[1] === undefined) await tab.get('radio', step[0]).check()
    else await tab.get('textbox', step[0]).or(tab.get('searchbox', step[0])).fill(step[1])
  }
  const last = await find(buttons.at(-1) as string)
  await last.waitFor()
  return last
}

const resultsOf = (tab: Tab) => tab.page.locator('.notice, dialog [role=alert]')

/** The host's server has a login, which `authorize` checks. */
export async function inExpress(backend: Backend): Promise<string> {
  const ops = dashboard({ backend, authorize: ({ request }) => request.headers.get('cookie') === 'user=ada' })
  onTestFinished(ops.close)
  const login = (request, response, next) =>
    request.headers.cookie ? next() : response.cookie('user', 'ada').redirect(request.url)
  return `${await listening(express().use(login).use('/ops', ops.listener))}/ops/`
}

export const ALL_SCENES = { ...QUEUE_SCENES, ...OTHER_SCENES }

export function testOnce(openStore, scenes: typeof ALL_SCENES, serve): void {
  it.each(Object.entries(scenes))('%s takes effect once', async (_, setUp) => {
    const { backend, watched } = await openStore()
    const scene = await setUp(backend)
    const address = await serve(watched)
    const [hasty, colleague, late] = await Promise.all([newTab(address), newTab(address), newTab(address)])
    const [twice, beside, old] = await Promise.all([hasty, colleague, late].map((tab) => aim(tab, scene)))

    await Promise.all([twice.dblclick(), beside.click()])
    await Promise.all([hasty, colleague].map((tab) => resultsOf(tab).waitFor()))
    await expect.poll(scene.effect).toEqual(scene.once)
    expect(await resultsOf(hasty).count()).toBe(1)

    await scene.refill?.()
    await old.click()
    await late.sees(
      /Nothing changed|0 of 3 dead letters. The others changed after|Retrying 0 runs. Skipped 3/,
      resultsOf(late),
    )
    expect(await scene.effect()).toEqual(scene.spared ?? scene.once)
  })
}
