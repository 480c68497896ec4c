/** Runs one program on another library and on Millrace. */
import { readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { until } from '../../../support/wait.ts'

const PAGE_TEXT = ['from-bullmq', 'from-pg-boss', 'coming-from']
  .map((page) => readFileSync(new URL(`../../../../docs/manual/${page}.md`, import.meta.url), 'utf8'))
  .join(' ')
  .replaceAll(/\s+/g, ' ')

export const succeed = () => {}
export const fail = () => Promise.reject(new Error('no'))

export async function playOn(apps, program): Promise<void> {
  const plays = apps.map(async (app) => {
    await app.open()
    await program(app).catch((cause) => Promise.reject(new Error(`on ${app.library}: ${cause.message}`, { cause })))
  })
  await Promise.allSettled(plays)
  await Promise.all(plays)
}

/** Returns code that the page prints. */
export function quoted(code: string): string {
  expect(PAGE_TEXT.includes(`\`${code}\``), `the page prints: ${code}`).toBe(true)
  return code
}

/** Evaluates options as the page prints them. `given` has the values of their placeholders. The worker adds its own `attempts`. */
export function printed(code: string, given: object = {}): object {
  const names = { attempts: undefined, ...given }
  return new Function(...Object.keys(names), `return { ${quoted(code)} }`)(...Object.values(names))
}

/** The only way in which a program may expect two results. The manual must name that difference. */
export function differs<T>(app, results: Record<string, T>): T {
  return results[app.library]
}

export function untilState(app, id: string, state: string): Promise<void> {
  return until(`${id} is ${state}`, async () => (await app.get(id))?.state === state)
}

export async function finish(app): Promise<void> {
  await until('no job is open', async () => (await app.countOpen()) === 0)
  await app.stop()
}

export async function workOff(app, perform): Promise<void> {
  await app.start(perform)
  await finish(app)
}

export async function skipDelays(app, id: string, count: number): Promise<void> {
  for (let left = count; left > 0; left -= 1) await untilState(app, id, 'delayed').then(() => app.promote(id))
}
