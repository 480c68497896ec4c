import { describe, expect, it } from 'vitest'
import { millrace } from '../support/cli/in-process.ts'
import { KINDS, startStores } from '../support/releases/stores/stores.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const { empty, written } = await startStores({ withPostgres: true })

describe.each(KINDS)('a store of an older release on %s', (kind) => {
  it('is refused by the other verbs, and by an upgrade that nobody has confirmed', async () => {
    const { url, dump } = await written('6f59bc4', kind)
    const before = await dump()
    for (const args of [
      ['status', url],
      ['peek', url, 'kinds'],
      ['pause', url, 'kinds'],
    ]) {
      expect(await millrace(...args)).toEqual({
        code: 1,
        out: '',
        err: expect.stringContaining('npx millrace upgrade URL'),
      })
    }
    const unconfirmed = {
      code: 1,
      out: expect.stringMatching(/^kinds +18 +4$/m),
      err: expect.stringContaining('Add --yes'),
    }
    expect(await millrace('upgrade', url)).toEqual(unconfirmed)
    expect(await dump()).toBe(before)
  })

  it('is upgraded with --yes, which shows the progress', async () => {
    const { url } = await written('6f59bc4', kind)
    expect(await millrace('upgrade', url, '--yes')).toEqual({
      code: 0,
      out: expect.stringMatching(/^The upgrade converts .*\nThe store has format \d now.\n$/s),
      err: expect.stringMatching(/^(\d+ of \d+ converted .*\n){2,11}$/),
    })
    expect((await millrace('status', url)).out).toMatch(/^paused +1 .* paused$/m)
    expect(await millrace('upgrade', url)).toEqual({
      code: 0,
      out: expect.stringMatching(/^The store needs no upgrade. Queues in today's format: [1-9]/),
      err: '',
    })
  })
})

it('finds nothing to upgrade on PostgreSQL, and changes nothing there', async () => {
  for (const { url, dump } of [empty('postgres'), await written('55cebfad', 'postgres')]) {
    const before = await dump()
    const { out, err } = await millrace('upgrade', url, '--yes')
    expect(out + err).toContain(before.includes('kinds') ? 'The store needs no upgrade' : 'The store has no queues')
    expect(await dump()).toBe(before)
  }
})

it('says so if a URL names another place than the one with the old queues', async () => {
  const { url } = await written('6f59bc4', 'redis')
  const withParameter = (name) => `${url}${url.includes('?') ? '&' : '?'}${name}=shop`
  expect((await millrace('upgrade', withParameter('hashTag'), '--yes')).err).toContain('The store has no queues')
  expect(await millrace('upgrade', withParameter('hashtag'))).toMatchObject({
    code: 1,
    err: expect.stringContaining('Write hashTag'),
  })
  expect((await millrace('upgrade', `etcd://${new URL(empty('etcd').url).host}?prefix=team/`)).err).toContain(
    'has no parameters',
  )
})

it('prints one JSON document with what it has upgraded', async () => {
  const { url } = await written('both-formats', 'redis')
  const { out } = await millrace('upgrade', url, '--yes', '--json')
  expect(JSON.parse(out)).toEqual({ from: 1, to: 5, queues: [{ name: 'both', messages: 4, outcomes: 0 }], renamed: 1 })
})
