import { crashSweep } from 'millrace/testing'
import { expect, it } from 'vitest'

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
