import { type Delivery, Outage } from 'millrace'
import { crashSweep } from 'millrace/testing'
import { expect, it } from 'vitest'
import { statesOf } from './desk.ts'

const TEXTS = ['a', 'b', 'c']

it.each([
  ['map', 'messages'],
  ['mapSettled', 'messages'],
  ['map', 'child runs'],
] as const)(
  'crashSweep passes a bounded %s of %s',
  async (map, kind) => {
    const states = new Set<string>()
    await crashSweep({
      fakes: ({ effect }) => ({ mail: (text: string, key: string) => effect(`mail ${text}`, { key }) }),
      workflow(shop, { task, child }) {
        const mail =
          kind === 'messages'
            ? task<string, void>('mail', ({ id, payload }) => shop.mail(payload, id))
            : child('mail', (run, text: string) => run.do('mail', ({ id }) => shop.mail(text, id)))
        return async (run) => (await run[map]('mails', mail, TEXTS, { concurrency: 2 })).length
      },
      check({ name, status, effects }) {
        states.add(status.state)
        if (/^(fail|cancel)/.test(name)) return
        expect([status.state, effects.toSorted()]).toEqual(['done', TEXTS.map((text) => `mail ${text}`)])
      },
    })
    expect([...states]).toEqual(expect.arrayContaining(['done', 'cancelled']))
  },
  120_000,
)

it('crashSweep passes a mapSettled with an invalid input', async () => {
  await crashSweep({
    fakes: ({ effect }) => ({ mail: (text: string, key: string) => effect(`mail ${text}`, { key }) }),
    workflow(shop, { task }) {
      const mail = task<string, void>('mail', ({ id, payload }) => shop.mail(payload, id))
      const inputs = ['a', 'b', Number.NaN as never, 'c']
      return async (run) => statesOf(await run.mapSettled('mails', mail, inputs, { concurrency: 2 }))
    },
    check({ name, status, effects }) {
      if (/^(fail|cancel)/.test(name)) return
      expect(status.end).toEqual({ state: 'done', result: ['done', 'done', 'failed', 'done'] })
      expect(effects.toSorted()).toEqual(TEXTS.map((text) => `mail ${text}`))
    },
  })
}, 120_000)

it('crashSweep passes a map whose inputs give up their slots', async () => {
  let undisturbed: readonly string[] | undefined
  await crashSweep({
    options: { checkMs: 5_000 },
    fakes: ({ effect }) => ({ isUp: false, mail: (text: string, key: string) => effect(`mail ${text}`, { key }) }),
    workflow(shop, { task }) {
      // The service of a and b is down until c gets its call, so the map can only end if they give up their slots.
      const send = ({ id, payload }: Delivery<string>) => {
        shop.isUp ||= payload === 'c'
        return shop.isUp ? shop.mail(payload, id) : Promise.reject(new Outage('down'))
      }
      const mail = task('mail', send, { work: { outlastOutages: true } })
      return async (run) => (await run.map('mails', mail, TEXTS, { concurrency: 2 })).length
    },
    check({ name, status, effects }) {
      undisturbed ??= effects
      if (/^(fail|cancel)/.test(name)) return
      expect([status.state, effects.toSorted()]).toEqual(['done', TEXTS.map((text) => `mail ${text}`)])
    },
  })
  expect(undisturbed?.[0]).toBe('mail c')
}, 240_000)
