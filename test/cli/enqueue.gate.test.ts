import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { BackendUnavailableError, bytes, Queue, Topic } from 'millrace'
import { expect, it, vi } from 'vitest'
import { messagesOf, millrace, openStore } from '../support/cli/in-process.ts'

async function withLines(lines: readonly string[], options = {}) {
  const store = await openStore(options)
  const file = join(store.folder, 'lines.jsonl')
  writeFileSync(file, lines.join('\n'))
  const run = async (...more: string[]) => {
    const ended = await millrace('enqueue', store.url, 'q', '--file', file, ...more)
    // An import shows its progress every two seconds, so only a slow machine sees these lines.
    return { ...ended, err: ended.err.replaceAll(/^\d+ stored, up to .*\n/gm, '') }
  }
  const texts = async () => (await messagesOf(store.queue)).map(({ text }) => text)
  return { ...store, file, run, texts }
}

const numbers = (count: number) => Array.from({ length: count }, (_, at) => String(at + 1))

it('stores a value digit for digit, with its options, and once for an id', async () => {
  const { url, queue } = await openStore()
  const value = '{"n":12345678901234567890,"price":1.10}'
  const options = ['--id', 'a', '--key', 'k', '--priority', '3', '--delay', '1.5h', '-H', 'a=b=c', '-H', 'd=']
  expect(await millrace('enqueue', url, 'q', value, ...options)).toEqual({ code: 0, out: 'Stored a in q.\n', err: '' })
  expect((await millrace('enqueue', url, 'q', '1', '--id', 'a')).out).toContain('Nothing was stored')
  await millrace('enqueue', url, 'q', '-5')
  const [negative, stored] = await messagesOf(queue)
  expect(negative.text).toBe('-5')
  expect(stored).toMatchObject({ id: 'a', text: value, key: 'k', priority: 3, headers: { a: 'b=c', d: '' } })
  expect((stored.dueAt - stored.enqueuedAt) / 60_000).toBeCloseTo(90)
})

it('stores the lines of a file for the time of --run-at, in their order', async () => {
  const { queue, run, texts } = await withLines(numbers(2_500))
  await run('--run-at', '2100-01-01 01:00:00 +0100')
  expect(await texts()).toEqual(numbers(2_500))
  expect(new Set((await messagesOf(queue)).map(({ dueAt }) => dueAt))).toEqual(new Set([Date.UTC(2100, 0)]))
})

it.each([
  [['q', '1', '--run-at', '2100-01-01T01:00'], /--run-at.*an offset/],
  [['q', '1', '--run-at', '2100-01-01T01:00Z', '--delay', '1s'], /--run-at.*cannot be used with/],
  [['q', '{secret:1}'], /^(?!.*secret).*not valid JSON from character 2/],
  [['q', 'package.json'], /write --file package\.json/],
  [['q', '1', '--file', 'package.json'], /--file only applies to JSON Lines input/],
  [['q', '--file', 'missing.jsonl'], /there is no file missing\.jsonl/],
  [['q', '--file', 'src'], /src is a folder/],
  [['q', '[1]', '--array'], /--array only applies to JSON Lines input/],
  [['q', '1', '--delay', '30'], /--delay.*such as 30s/],
  [['q', '1', '--priority', '65536'], /--priority.*from 0 to 65535/],
  [['q', '1', '-H', 'a'], /NAME=VALUE/],
  [['qq', '1'], /there is no queue qq\. The store has: q\. Add --create/],
  [['@topic/news', '1', '--create'], /@topic\/news has no group/],
  [['@topic/news/a', '1', '--create'], /there is no queue @topic/],
  [['@workflow/a', '1', '--create'], /there is no queue @workflow/],
])('refuses %j, and stores nothing', async (words, error) => {
  const { url, backend, queue } = await openStore()
  expect(await millrace('enqueue', url, ...words)).toMatchObject({ code: 1, err: expect.stringMatching(error) })
  expect([await backend.queues(), await queue.size()]).toEqual([['q'], 0])
})

it('makes a queue and its file only with --create', async () => {
  const { folder } = await openStore()
  const words = ['enqueue', `sqlite:${folder}/new.db`, 'orders', '1']
  expect((await millrace(...words)).err).toMatch(/there is no file \S+new\.db\. Add --create to make it\n$/)
  expect(existsSync(`${folder}/new.db`)).toBe(false)
  expect(JSON.parse((await millrace(...words, '--create', '--json')).out)).toMatchObject({ status: 'enqueued' })
})

it('refuses a queue with another codec', async () => {
  const { url } = await openStore({ codec: bytes() })
  expect(await millrace('enqueue', url, 'q', '1')).toMatchObject({
    code: 1,
    err: expect.stringContaining('codec bytes'),
  })
})

it('publishes to a topic under both its names', async () => {
  const { url, backend } = await openStore()
  const news = new Topic('news', { backend })
  const groups = [await news.group('a'), await news.group('b')]
  for (const name of ['news', '@topic/news'])
    expect(await millrace('enqueue', url, name, '1', '--create')).toMatchObject({ err: '' })
  expect(await Promise.all(groups.map((group) => group.size()))).toEqual([2, 2])
})

it.each(['', '@request/1', 'x'.repeat(5_000)])('names the line of an id that no message may have: %#', async (id) => {
  const { url } = await openStore()
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([Buffer.from(JSON.stringify({ id }))]))
  expect((await millrace('enqueue', url, 'q', '--id-field', 'id')).err).toContain('line 1: its id ')
})

it('stores the lines of a pipe in their order, with ids and keys from their fields', async () => {
  const { url, queue } = await openStore()
  const lines = '{"id":2,"user":"a"}\n\n{"id":"x","user":7}\n{"id":2,"user":"a"}\n{"id":12345678901234567890}'
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([Buffer.from(lines)]))
  const { out, err } = await millrace('enqueue', url, 'q', '--id-field', 'id', '--key-field', 'user', '--json')
  expect(JSON.parse(out)).toEqual({ queue: 'q', enqueued: 2, duplicates: 1, nextLine: 5 })
  expect(err).toContain('line 5: its field id must be a string')
  expect(await messagesOf(queue)).toMatchObject([
    { id: '2', key: 'a' },
    { id: 'x', key: '7' },
  ])
})

it.each([
  ['no JSON', '{"a":', /line 1050: it is not valid JSON/],
  ['too large', `"${'x'.repeat(100)}"`, /line 1050: .*maxPayloadBytes/],
])('stops at a line that is %s, and goes on from there without loss or duplicates', async (_, bad, error) => {
  const all = numbers(1_100)
  const { file, run, texts } = await withLines(all.with(1_049, bad), { limits: { maxPayloadBytes: 50 } })
  const stopped = await run()
  expect(stopped).toMatchObject({ code: 1, out: 'Stored 1049 in q.\n', err: expect.stringMatching(error) })
  writeFileSync(file, all.join('\n'))
  expect(await run(...(/--from-line \d+/.exec(stopped.err)?.[0].split(' ') ?? []))).toMatchObject({ code: 0 })
  expect(await texts()).toEqual(all)
})

it.each([
  ['one array', '\ufeff[{"a":1},{"a":2}]\n\n', /one JSON array\. Add --array .* or --no-array/],
  ['an indented array', '[\n  {"a":1}\n]', /Add --array/],
  ['an array with an item in each line', '[{"a":1},\n{"a":2}]', /Add --array/],
  ['a long array', `[${'1,'.repeat(1_000)}1]`, /Add --array/],
  ['an indented object', '{\n  "a": 1\n}', /each value on a line of its own/],
  ['two values in a line', '{"a":1}{"a":2}', /each value on a line of its own/],
  ['commas between its lines', '{"a":1},\n{"a":2}', /Remove the comma at the end of the line/],
  ['CSV', 'id,name\n1,Ann', /looks like CSV/],
  ['a comment', '// orders\n1', /no comments/],
  ['a fence of Markdown', '```json\n1\n```', /Markdown/],
  ["Python's NaN", '{"a": NaN}', /no NaN/],
  ["Python's quotes", "{'a': 1}", /double quotes/],
])('stores nothing of a file with %s, and names the cause', async (_, text, cause) => {
  const { run, texts } = await withLines([text], { limits: { maxPayloadBytes: 50 } })
  const { code, err } = await run()
  expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(cause) })
  expect(err).not.toContain('--from-line')
  expect(await texts()).toEqual([])
})

it('stores lines that are arrays, and a single one with --no-array', async () => {
  const { file, run, texts } = await withLines(['[1]', '', '[2]'])
  await run()
  writeFileSync(file, '[3]')
  await run('--no-array')
  expect(await texts()).toEqual(['[1]', '[2]', '[3]'])
})

it('gives no advice that the options have ruled out', async () => {
  const { file, run } = await withLines(['[', '  1', ']'])
  expect((await run('--no-array')).err).toMatch(/Put each value on a line of its own.*\n$/)
  writeFileSync(file, '[1, 2]')
  expect((await run('--from-line', '2')).err).toMatch(/to store it as one message\n$/)
})

it('stores each item of an array digit for digit, and goes on behind a bad one', async () => {
  const array = (bad: string) =>
    `[\r\n {\r\n  "n": 12345678901234567890\r\n },\r\n ${bad}, [1.10, "a ]\\", b"]\r\n]\r\n`
  const { file, run, texts } = await withLines([array('1 2')])
  expect((await run('--array')).err).toMatch(
    /item 2: it is not valid JSON.* Nothing was stored from item 2 onwards.*--from-line 2\n$/,
  )
  writeFileSync(file, array('12'))
  expect(await run('--array', '--from-line', '2')).toEqual({ code: 0, out: 'Stored 2 in q.\n', err: '' })
  expect(await texts()).toEqual(['{"n":12345678901234567890}', '12', '[1.10,"a ]\\", b"]'])
})

it.each([
  ['[1,23', ['1'], /ends before the array is closed/],
  ['[1]\n[2]', ['1'], /continues after the array/],
  ['{"a":[1]}', [], /begin with \[/],
  ['[1,,2]', ['1'], /item 2 is missing/],
])('stores with --array only the whole items of %j', async (text, stored, cause) => {
  const { run, texts } = await withLines([text])
  expect(await run('--array')).toMatchObject({ code: 1, err: expect.stringMatching(cause) })
  expect(await texts()).toEqual(stored)
})

it('refuses a --from-line past the end, but not the one that a finished import would name', async () => {
  const { run } = await withLines([...numbers(3), ''])
  expect(await run('--from-line', '4')).toEqual({ code: 0, out: 'Stored 0 in q. No line is left to store.\n', err: '' })
  expect(await run('--from-line', '5')).toMatchObject({
    code: 1,
    err: 'millrace: --from-line 5 is past the end, because the last line is 3\n',
  })
})

it('fills a bounded queue, and names the first line without room', async () => {
  const { run, texts } = await withLines(numbers(20), { limits: { maxLength: 7 } })
  expect((await run()).err).toMatch(/line 8: .*--from-line 8\n$/)
  expect(await texts()).toEqual(numbers(7))
})

it('goes on without duplicates after the answer to a batch was lost', async () => {
  const { run, texts } = await withLines(numbers(5))
  const { enqueueAll } = Queue.prototype
  vi.spyOn(Queue.prototype, 'enqueueAll').mockImplementationOnce(async function (this: Queue, entries) {
    await enqueueAll.call(this, entries)
    throw new BackendUnavailableError('sqlite', 'no answer')
  })
  const { err } = await run()
  expect(err).toContain('Lines 1 to 4 may or may not have been stored')
  const { out } = await run(...(/--from-line 1 --id \w+/.exec(err)?.[0].split(' ') ?? []))
  expect(out).toBe('Stored 1 in q. Skipped 4 whose id is taken.\n')
  expect(await texts()).toEqual(numbers(5))
})
