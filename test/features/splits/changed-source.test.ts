/** A checkpoint must not skip rows when its dead file was edited, or its reader does not seek. */
import { checkpoint, flatMapPayload, mapParts, mapPayload, mergeMap } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { upTo, wait, worker } from '../../support/pipelines.ts'
import { fileOf, sorted } from '../../support/splits/kit.ts'

const resumable = true
const distinct = (rows: number[]) => sorted([...new Set(rows)])

/** Reads pages of ten rows, and seeks by an offset. */
const byOffset = (rowsOf) =>
  function* (_, delivery) {
    const rows = rowsOf(delivery)
    for (let at = delivery.cursor ?? 0; at < rows.length; at += 10)
      yield* [...rows.slice(at, at + 10), checkpoint(at + 10)]
  }
const reading = (rowsOf, options = {}) => flatMapPayload(byOffset(rowsOf), { resumable, ...options })

/** A file of which a worker has finished the rows that fit into `ms`. The file has then died, and was requeued. */
async function requeuedAfter(helpers, ms: number, rowsOf = (_) => upTo(50)) {
  const file = await fileOf(helpers, 0)
  await file.work([reading(rowsOf), mergeMap(worker(10), 1)], ms)
  await (await file.files.receive()).deadLetter('bad')
  await file.files.deadLetters.requeue('file')
  return file
}

it.each([
  ['rows before the checkpoint are deleted', upTo(50).slice(3)],
  ['a row is inserted before the checkpoint', [-1, ...upTo(50)]],
  ['the rows are reversed', upTo(50).reverse()],
  ['the file ends before the checkpoint', [100, 101]],
])('if %s, all rows of a requeued file run again', (_, edited) =>
  marbles(async (helpers) => {
    // The first worker stops in the middle of a page, and at its first row.
    for (const ms of [255, 205]) {
      const { work, warnings } = await requeuedAfter(helpers, ms)
      const save = worker(10)
      const { acked, requeued } = await work([reading(() => edited), mergeMap(save, 1)])
      expect([save.done, acked, requeued]).toEqual([edited, 1, 0])
      expect(warnings.at(-1)).toContain('so all its items run again')
    }
  }),
)

it.each([
  ['its reader', flatMapPayload(() => Promise.reject('down'), { resumable })],
  ['an earlier stage', mapPayload(() => Promise.reject('down'), { concurrency: 1 })],
])('an edit of a requeued file is noticed although %s fails first', (_, failing) =>
  marbles(async (helpers) => {
    const { work } = await requeuedAfter(helpers, 255)
    const [save, edited] = [worker(10), upTo(50).slice(3)]
    await work([failing, mergeMap(save, 1)], 50)
    await work([reading(() => edited), mergeMap(save, 1)])
    expect(save.done).toEqual(edited)
  }),
)

it('a requeued file whose items differ in each delivery repeats only its page', () =>
  marbles(async (helpers) => {
    const rowsOf = ({ fence }) => upTo(50).map((id) => ({ id, fence }))
    const { work } = await requeuedAfter(helpers, 255, rowsOf)
    const save = worker(10)
    await work([reading(rowsOf), mergeMap(save, 1)])
    expect(save.done.map(({ id }) => id)).toEqual(upTo(50).slice(20))
  }))

it('if two rows before an offset are deleted between two workers, the second warns, and starts two rows too late', () =>
  marbles(async (helpers) => {
    const { work, warnings } = await fileOf(helpers, 0)
    const [first, second] = [worker(10), worker(10)]
    await work([reading(() => upTo(50)), mergeMap(first, 1)], 205)
    await work([reading(() => upTo(50).slice(2)), mergeMap(second, 1)])
    // The checkpoint is the offset 20, where row 22 stands now. Row 21 never runs.
    expect([first.done, second.done]).toEqual([upTo(21), upTo(50).slice(22)])
    expect(warnings[0]).toContain('checkpoint')
  }))

it('without a checkpoint, the same edit repeats the finished rows, and skips none', () =>
  marbles(async (helpers) => {
    const { work, warnings } = await fileOf(helpers, 0)
    const [save, edited] = [worker(10), upTo(50).slice(2)]
    await work([flatMapPayload(() => upTo(50), { resumable }), mergeMap(worker(10), 1)], 205)
    await work([flatMapPayload(() => edited, { resumable }), mergeMap(save, 1)])
    expect(save.done).toEqual(edited)
    expect(warnings).toEqual([expect.stringContaining('run again')])
  }))

it('a reader that keeps the version of its file in the checkpoint loses no row of an edit between two workers', () =>
  marbles(async (helpers) => {
    function* read(version, rows, cursor) {
      for (let at = cursor?.version === version ? cursor.at : 0; at < rows.length; at += 10)
        yield* [...rows.slice(at, at + 10), checkpoint({ version, at: at + 10 })]
    }
    const split = (version, rows) => flatMapPayload((_, { cursor }) => read(version, rows, cursor), { resumable })
    for (const edited of [upTo(50).slice(3), upTo(50).toSpliced(5, 3)]) {
      const { work } = await fileOf(helpers, 0)
      const save = worker(10)
      await work([split(1, upTo(50)), mergeMap(worker(10), 1)], 255)
      await work([split(2, edited), mergeMap(save, 1)])
      expect(save.done).toEqual(edited)
    }
  }))

it('if only rows after the checkpoint have changed, the earlier pages do not run again', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    const [save, edited] = [worker(10), upTo(50).toSpliced(22, 1)]
    await work([reading(() => upTo(50)), mergeMap(worker(10), 1)], 255)
    await work([reading(() => edited), mergeMap(save, 1)])
    expect(save.done).toEqual(edited.slice(20))
  }))

it('items that differ in each delivery repeat only their page', () =>
  marbles(async (helpers) => {
    const { deploy } = await fileOf(helpers, 0)
    const save = worker(10)
    const workers = await deploy(
      [reading(({ fence }) => upTo(100).map((id) => ({ id, fence }))), mergeMap(save, 1)],
      255,
    )
    expect(distinct(save.done.map(({ id }) => id))).toEqual(upTo(100))
    expect(save.done.length).toBeLessThan(100 + 10 * workers)
  }))

it('a file whose work changes its rows at their source still ends under frequent stops', () =>
  marbles(async (helpers) => {
    const { deploy } = await fileOf(helpers, 0)
    const versions = upTo(40).map(() => 0)
    const save = ({ payload: [id] }) => wait(100).then(() => ++versions[id])
    await deploy([reading(() => [...versions.entries()]), mergeMap(save, 1)], 2_550)
    expect([Math.min(...versions), Math.max(...versions)]).toEqual([1, 2])
  }))

it('an edited file whose reader breaks off at each page does not use up its attempts', () =>
  marbles(async (helpers) => {
    const { work, state } = await requeuedAfter(helpers, 855, () => upTo(100))
    function* onePage(_, delivery) {
      yield* [...byOffset(() => upTo(100).slice(1))(_, delivery)].slice(0, 12)
      if (delivery.cursor !== 90) throw new Error('connection reset')
    }
    await work([flatMapPayload(onePage, { resumable }), mergeMap(worker(1), 1)])
    expect(await state()).toBe('done')
  }))

it('the process warns if a requeued file has died at its checkpoint, where no edit can show', () =>
  marbles(async (helpers) => {
    const { files, work, warnings } = await fileOf(helpers, 0, { maxDeliveries: 1 })
    function* breaksOff() {
      yield* [0, checkpoint(1)]
      throw new Error('bad line')
    }
    await work([flatMapPayload(breaksOff, { resumable }), mergeMap(worker(1), 1)], 99)
    await files.retry('file')
    await work([reading(() => upTo(3)), mergeMap(worker(1), 1)], 99)
    expect(warnings).toEqual([expect.stringContaining('cannot notice an edit')])
  }))

it('each correction of a dead file is noticed, however many there are', () =>
  marbles(async (helpers) => {
    const { files, work, state } = await fileOf(helpers, 0, { maxDeliveries: 1 })
    const [rows, saved] = [upTo(90), []]
    const save = ({ payload }) => (payload === 'bad' ? Promise.reject('bad') : saved.push(payload))
    for (const round of upTo(6)) {
      const withBadRow = ['title', ...upTo(6 - round).map(() => 'note'), ...rows.toSpliced(15 + 12 * round, 0, 'bad')]
      await work([reading(() => withBadRow), mergeMap(save, 1)], 99)
      await files.deadLetters.requeue('file')
    }
    saved.length = 0
    await work([reading(() => rows), mergeMap(save, 1)])
    expect([await state(), saved]).toEqual(['done', rows])
  }))

it.each([
  ['an empty token', '', 1],
  ['a token that leads to the first page', { next: null }, 5],
])('after %s, a failing last step still uses up the attempts', (_, last, imports) =>
  marbles(async (helpers) => {
    const { work, state } = await fileOf(helpers, 0, { maxDeliveries: 5 })
    const save = worker(1)
    const pages = (_, { cursor }) => [...(cursor === 'b' ? [] : [0, 1, checkpoint('b')]), 2, 3, checkpoint(last)]
    await work([mapParts(pages, mergeMap(save, 1), { resumable }), mergeMap(() => Promise.reject('down'), 1)], 60_000)
    expect([await state(), save.done.length]).toEqual(['dead', 4 * imports])
  }),
)

it('a reader that ignores its cursor stores each bad row once, and counts each row once', () =>
  marbles(async (helpers) => {
    const { badRows, work, setAside } = await fileOf(helpers, 0)
    const startsOver = () => byOffset(() => upTo(30))(0, {})
    const save = mergeMap((row) => (row.payload % 10 === 3 ? row.deadLetter('bad') : wait(10)), 1)
    const tell = worker(1)
    const steps = [
      mapParts(startsOver, save, { resumable: { by: (row) => row }, setAside: { to: badRows } }),
      mergeMap(tell, 1),
    ]
    for (const ms of [150, 9_000]) await work(steps, ms)
    expect([await setAside(), tell.done[0].counts]).toMatchObject([[3, 13, 23], { done: 27, setAside: 3 }])
  }))

it('pages that all begin with the same item still seek', () =>
  marbles(async (helpers) => {
    const { deploy, warnings } = await fileOf(helpers, 8)
    const save = worker(1)
    async function* pages(count, { cursor = 0 }) {
      for (const page of upTo(count).slice(cursor))
        yield* await wait(100).then(() => ['header', page, checkpoint(page + 1)])
    }
    await deploy([flatMapPayload(pages, { resumable }), mergeMap(save, 1)], 350)
    expect([save.done.filter((row) => row !== 'header'), warnings]).toEqual([upTo(8), []])
  }))
