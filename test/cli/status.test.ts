import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { shop } from '../diagnosis/shop.js'
import { millrace, openStore, paste } from './in-process.js'

it('prints the troubles under an unchanged table, the gravest first, each with a line that mends it', async () => {
  const { url, backend, queue } = await openStore()
  await new Queue('a', { backend }).pause()
  await queue.enqueue(1)
  await (await queue.tryReceive())?.deadLetter('no order 17')
  const { out, code } = await millrace('status', url)
  const [table, troubles = ''] = out.split('\n\n')
  expect({ code, table: table?.split('\n') }).toEqual({
    code: 0,
    table: [
      'QUEUE  READY  OLDEST  CLAIMED  DELAYED  DEAD',
      'a          0  -             0        0     0  paused',
      'q          0  -             0        0     1',
    ],
  })
  const [failing, mend = '', paused, resume = ''] = troubles.split('\n')
  expect([failing, paused]).toEqual([
    expect.stringMatching(/^\[warning] q: .*no order 17$/),
    expect.stringMatching(/^\[note] a: /),
  ])
  expect(JSON.parse((await millrace('status', url, '--json')).out)).toMatchObject([
    { queue: 'a', paused: true, settings: { codec: 'json' }, findings: [{ code: 'paused' }] },
    { queue: 'q', dead: 1, findings: [{ code: 'failing' }] },
  ])
  await paste(resume)
  expect((await paste(mend, '--purge', '--yes')).out).toContain('1 purged')
  expect((await millrace('status', url)).out).not.toContain('\n\n')
})

it('finds a run that waits for a value, and offers the line that sends it', async () => {
  const { url, backend } = await openStore()
  const { order } = shop(backend)
  await order.start('wait', { id: 'a' })
  await expect.poll(async () => (await order.status('a'))?.steps).toHaveLength(1)
  const { out } = await millrace('status', url)
  expect(out).toMatch(
    /\n\[note] workflow order: Run "a" has waited .*\n {2}Next: send the value: .* order a approval JSON\n/,
  )
  const workflows = JSON.parse((await millrace('status', url, '--workflows', '--json')).out)
  expect(workflows[0]).toMatchObject({ workflow: 'order', findings: [{ code: 'waiting' }] })
  expect(await paste(out)).toMatchObject({ code: 1, err: expect.stringContaining('such as true') })
  expect((await millrace('send', url, 'order', 'a', 'aproval')).out).toContain('It waits for: approval')
  expect(await millrace('send', url, 'order', 'a', 'approval', 'true')).toMatchObject({ code: 0 })
  expect(await order.outcome('a')).toMatchObject({ state: 'done' })
  for (const id of ['a', 'typo'])
    expect(await millrace('send', url, 'order', id, 'approval')).toMatchObject({ code: 1 })
  expect((await millrace('retry', url, 'order', 'a')).out).toContain('has ended, and cannot run again')
  expect((await millrace('runs', url, 'order')).out).toMatch(/\norder +a +done /)
})
