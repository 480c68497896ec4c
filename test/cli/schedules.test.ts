import { Schedules } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { onDriver } from '../../src/diagnosis/open.ts'
import { millrace, openStore } from '../support/cli/in-process.ts'

it('pauses and resumes a schedule, and lists one that has ended', async () => {
  const { url, backend, queue } = await openStore()
  const schedules = new Schedules('shop', { backend, onWarning: () => {} })
  await schedules.set('report', queue, 1, { cron: '@daily', startAt: Date.UTC(2200, 0) })
  await schedules.set('trial', queue, 1, { everyMs: 5, endAt: 9 })
  expect(await millrace('pause-schedule', url, 'shop', 'typo')).toMatchObject({ code: 1, out: '' })
  expect((await millrace('pause-schedule', url, 'shop', 'report')).out).toContain('Paused report')
  const { out } = await millrace('schedules', url)
  expect(out).toMatch(/report +@daily UTC from 2200-01-01\S+ +q +- +- +paused /)
  expect(out).toMatch(/trial +every 5 ms until 1970-01-01\S+ +q +- +- +ended/)
  expect(JSON.parse((await millrace('schedules', url, '--json')).out)[1].nextAt).toBeNull()
  expect((await millrace('resume-schedule', url, 'shop', 'report')).out).toContain('Resumed report')
  expect((await millrace('schedules', url)).out).toMatch(/report .* q +- +in /)
})

it('says that no worker sends the schedules, long before their next slot', async () => {
  const { url, backend, queue } = await openStore()
  await using schedules = new Schedules('shop', { backend })
  await schedules.set('report', queue, 1, { cron: '@yearly' })
  // SQLite keeps real time, so the pulse of a killed worker comes with its wait.
  const pulse = { id: 'worker/', bytes: Buffer.from('null'), priority: 0, delayMs: 0, headStartMs: 6_000 }
  await onDriver(backend, '@schedules/shop', (driver) => driver.enqueue([pulse], { session: 's', seq: 1, floor: 1 }))
  expect((await millrace('status', url)).out).toContain('[warning] schedules shop: No worker sends these schedules.')
  expect((await millrace('schedules', url)).out).toContain('no worker sends it')
})
