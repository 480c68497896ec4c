import { Queue } from 'millrace'
import { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { millrace, openStore, paste } from '../support/cli/in-process.ts'
import { failKeys } from '../support/diagnosis/failing-keys.ts'
import { outage, shop } from '../support/diagnosis/shop.ts'
import { upTo } from '../support/pipelines.ts'
import { until } from '../support/wait.ts'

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
    /\n\[note] workflow order: Run "a" has waited .*\n {2}Next: send the value: .* order a approval JSON --step approval --instance \S+\n/,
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

it('groups failed runs by error, and retries one group after a yes', async () => {
  const { url, backend } = await openStore()
  const { mail, service } = await outage(backend, {
    a1: 'HTTP 503 for 1',
    a2: 'HTTP 503 for 2',
    b: 'no \x1b[2Jaddress',
  })
  const { out } = await millrace('failed', url, 'mail')
  expect(out).toMatch(/^Failed runs: 3\n\n.*\n +2 .*HTTP 503 for #\n +1 .* b /)
  expect(out).not.toContain('\x1b')
  expect(await paste(out)).toMatchObject({ code: 1, err: expect.stringContaining('--yes to retry 2 of') })
  expect((await millrace('failed', url, 'mail', '--error', 'HTTP', '--retry', '--yes')).out).toMatch(
    /^No failed runs with/,
  )
  expect(service.calls).toBe(3)
  expect((await paste(out, '--yes')).out).toMatch(/\nRetrying 2 runs\.\n$/)
  const ends = await Promise.all(['a1', 'a2', 'b'].map((id) => mail.outcome(id)))
  expect(ends.map(({ state }) => state)).toEqual(['done', 'done', 'failed'])
})

it('deletes an ended run after a yes, and no open one', async () => {
  const { url, backend } = await openStore()
  const { mail } = await outage(backend, { a: 'down' })
  const remove = (...words: string[]) => millrace('delete', url, 'mail', ...words)
  expect(await remove('a')).toMatchObject({ code: 1, err: expect.stringContaining('--yes to delete the failed run a') })
  expect(await remove('a', '--yes')).toMatchObject({ code: 0, out: expect.stringContaining('will be deleted') })
  await until('a worker has deleted the run', async () => !(await mail.status('a')))
  expect(await remove('a')).toMatchObject({ code: 1, out: 'Run a is unknown.\n' })
  await mail.start(null, { id: 'later', delayMs: 3_600_000 })
  expect(await remove('later', '--yes')).toMatchObject({ code: 1, out: expect.stringContaining('has not ended') })
})

it('lists the newest runs of all workflows, or those whose id begins with a text', async () => {
  const { url, backend } = await openStore()
  await outage(backend, { old: 'down' })
  await new Workflow('zebra', { backend }).start(null, { id: 'new' })
  const runs = async (...words: string[]) => JSON.parse((await millrace('runs', url, '--json', ...words)).out)
  expect(await runs()).toMatchObject([{ workflow: 'zebra', id: 'new' }, { id: 'old' }])
  expect(await runs('--id-prefix', 'ol')).toMatchObject([{ id: 'old' }])
})

it('lists a bounded number of failing keys, and purges only one key after a yes', async () => {
  const { url, backend } = await openStore()
  const hooks = new Queue('hooks', { backend, perKey: {} })
  await failKeys(
    hooks,
    upTo(22).map((n) => `k${n}`),
    'no \x1b[2Jroute',
  )
  const { out } = await millrace('status', url)
  expect(out).toMatch(/\nFailing keys of hooks\. The oldest 20 of 22:\n.*\n {2}k0 +3 h ago +3 +no .*route\n/)
  expect([out.match(/^ {2}k\d+ /gm).length, out.includes('\x1b')]).toEqual([20, false])
  expect(out).toContain('[note] hooks: 22 keys fail: "k0", "k1", "k2" and 19 more.')
  expect(out).toMatch(/^hooks .* 44 held back$/m)
  for (const refused of [['k0'], ['', '--yes']])
    expect((await millrace('purge', url, 'hooks', '--key', ...refused)).code).toBe(1)
  expect((await millrace('purge', url, 'hooks', '--key', 'k0', '--yes')).out).toMatch(
    /^3 purged.*\nClaimed messages of this key are not purged/,
  )
  expect(await hooks.stats()).toMatchObject({ ready: 42, delayed: 21 })
})

it('the question before the purge of a key counts all messages that will go', async () => {
  const { url, backend } = await openStore()
  const hooks = new Queue('hooks', { backend })
  await hooks.enqueueAll([...'aaab'].map((key) => ({ payload: 1, key })))
  await (await hooks.receive()).deadLetter('bad')
  await hooks.enqueueAll(upTo(500).map((payload) => ({ payload, key: 'a', delayMs: 3_600_000 })))
  const question = async (...words: string[]) => (await millrace('purge', url, 'hooks', '--key', 'a', ...words)).err
  expect(await question()).toContain('purge 2 ready and 500 delayed messages of key a')
  expect(await question('--state', 'dead')).toContain('purge 1 dead messages of key a')
})

it.each([
  ['purge --key a --key=b --yes', 'millrace: --key takes one value, so only the last counts: b\n'],
  ['peek --state dead --state ready', 'millrace: --state takes one value, so only the last counts: ready\n'],
  ['enqueue 1 -H a=1 -H b=2 --key a --key a', ''],
  ['purge --state dead --state ready --yes --yes', ''],
])('%s warns only of a value that it drops', async (line, err) => {
  const { url, backend } = await openStore()
  await new Queue('hooks', { backend }).enqueue(1)
  const [verb, ...words] = line.split(' ')
  expect(await millrace(verb, url, 'hooks', ...words)).toMatchObject({ code: 0, err })
})
