/** The work on a row changes that row in the table through which the split pages. */
import { checkpoint, flatMapPayload, mapParts, mergeMap } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { upTo, wait, worker } from '../../support/pipelines.ts'
import { fileOf, listed } from '../../support/splits/kit.ts'

const byId = { by: ({ id }) => id }

/** Pages by id through the rows that `select` returns at that moment. */
const paging = (select, size) =>
  function* (_, { cursor = -1 }) {
    for (let page = select(cursor).slice(0, size); page.length > 0; page = select(page.at(-1).id).slice(0, size))
      yield* [...structuredClone(page), checkpoint(page.at(-1).id)]
  }

it.each([
  ['only its page', true, 24],
  ['nothing, with by', byId, 0],
])('after a deploy, a mailing repeats %s', (_, resumable, repeats) =>
  marbles(async (helpers) => {
    const { work, state, warnings } = await fileOf(helpers, 0)
    const table = upTo(200).map((id) => ({ id, mails: 0 }))
    const pages = paging((last) => table.slice(last + 1), 50)
    const send = mergeMap(({ payload: { id } }) => wait(10).then(() => ++table[id].mails), 1)
    for (const ms of [1_235, 9_000]) await work([flatMapPayload(pages, { resumable }), send], ms)
    expect([await state(), table.filter(({ mails }) => mails !== 1).length]).toEqual(['done', repeats])
    expect(warnings.join().includes('trusts that checkpoint')).toBe(repeats > 0)
  }),
)

it.each([
  ['with by', byId, 50],
  ['without by', true, 50],
  ['in one page', byId, 200],
])('a backfill %s stores each bad row once, although its finished rows leave the query', (_, resumable, size) =>
  marbles(async (helpers) => {
    const { badRows, deploy } = await fileOf(helpers, 0)
    const table = upTo(200).map((id) => ({ id, isFilled: false }))
    const pages = paging((last) => table.slice(last + 1).filter(({ isFilled }) => !isFilled), size)
    async function fill({ payload: { id }, deadLetter }) {
      await (id % 10 === 3 ? deadLetter('bad') : wait(10))
      table[id].isFilled = id % 10 !== 3
    }
    const tell = worker(1)
    await deploy([mapParts(pages, mergeMap(fill, 1), { resumable, setAside: { to: badRows } }), mergeMap(tell, 1)], 575)
    const stored = await listed(badRows.peek())
    expect(stored).toHaveLength(20)
    expect(stored.map(({ payload }) => payload)).toEqual(table.filter(({ isFilled }) => !isFilled))
    expect(tell.done[0].counts).toMatchObject({ setAside: 20, setAsideIds: stored.map(({ id }) => id) })
  }),
)
