/** A split cannot resume, and a step changes rows that Millrace cannot copy. Only here does Millrace write into a payload. */
import { EventEmitter } from 'node:events'
import { batch, flatMapPayload, mergeMap, Outage, outlastOutages } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../../support/pipelines.ts'
import { fileOf } from '../../support/splits/kit.ts'

class Line {
  price = 5
  notes: string[] = []
  isWanted = true
}
class PrivateLine extends Line {
  readonly #currency = 'CHF'
  get currency() {
    return this.#currency
  }
}
class BoundLine extends Line {
  total = () => this.price
}

/** Imports four rows. In each pass, one call fails after its change: first for row 1, and in later passes for row 3. */
async function importRows(newLine, { steps = [], error = new Outage('503'), options = {}, onFailure = (_row) => {} }) {
  const seen = { passes: 0, state: '', saved: [] as string[], warnings: [] as string[] }
  let failedPass = 0
  function rows() {
    seen.passes += 1
    return upTo(4).map(() => ({ line: newLine(), user: { isSubscribed: true } }))
  }
  function save(input) {
    const members = [input].flat()
    for (const { payload } of members) {
      payload.line.price *= 100
      payload.line.notes.push('cents')
    }
    if (members.at(-1).part[0] === (seen.passes === 1 ? 1 : 3) && failedPass < seen.passes) {
      failedPass = seen.passes
      onFailure(members.at(-1).payload)
      throw error
    }
    for (const { part, payload } of members) seen.saved[part[0]] = `${payload.line.price} ${payload.line.notes}`
  }
  await marbles(async (helpers) => {
    const { work, state, warnings } = await fileOf(helpers, 0)
    await work([outlastOutages(), flatMapPayload(rows, options), ...steps, mergeMap(save, 1)])
    Object.assign(seen, { state: await state(), warnings })
  })
  return seen
}

describe.each([PrivateLine, BoundLine])('rows of %o', (Class) => {
  it.each([
    ['an outage', {}],
    ['a failed batch', { steps: [batch({ size: 2, withinMs: 5 })], error: new Error('a conflict') }],
  ])('start again once, and are then saved right, if each pass meets %s', async (_, failure) => {
    const { state, passes, saved, warnings } = await importRows(() => new Class(), failure)
    expect([state, passes, saved]).toEqual(['done', 2, upTo(4).map(() => '500 cents')])
    expect(warnings).toContainEqual(expect.stringContaining('written the old fields back'))
  })
})

it('a write during the wait stays, and so does each write to an object that has a copy', async () => {
  const rows: { line: Line; user: { isSubscribed: boolean } }[] = []
  function onFailure(row) {
    rows.push(row)
    row.user.isSubscribed = false
    void wait(5).then(() => (row.line.isWanted = false))
  }
  const { state, saved } = await importRows(() => new PrivateLine(), { onFailure })
  expect([state, saved[3]]).toEqual(['done', '500 cents'])
  expect(rows.flatMap(({ line, user }) => [line.isWanted, user.isSubscribed])).not.toContain(true)
})

it.each([
  ['a resumable split', () => new PrivateLine(), { resumable: true }],
  ['a connection', () => Object.assign(new EventEmitter(), new Line()), {}],
])('%s gets no write', async (_, newLine, options) => {
  const lines: Line[] = []
  function onFailure({ line }) {
    lines.push(line)
    line.isWanted = false
  }
  await importRows(newLine, { options, onFailure })
  expect(lines.length).toBeGreaterThan(2)
  expect(lines.filter(({ isWanted }) => isWanted)).toEqual([])
})
