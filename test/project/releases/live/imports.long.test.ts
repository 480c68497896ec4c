/** The last release and today's code take turns on one file, as in a rolling deploy or a rollback. */
import { expect, it } from 'vitest'
import { startStores, WORKFLOW_KINDS } from '../../../support/releases/stores/stores.ts'
import { NEWEST, TODAY } from '../../../support/releases/versions.ts'
import { BAD_ROWS, ROWS, range, UNNAMED_TWINS } from './children/imports.js'
import { Process } from './process.ts'

const { empty } = await startStores({ withPostgres: true })

const each = (verb: string, rows = range(0, ROWS)) => rows.map((n) => `${verb} ${n}`)
const GOOD_ROWS = range(0, ROWS).filter((n) => !BAD_ROWS.includes(n))

/** For each pipeline of `children/imports.js`: all effects of its file, in their order. */
const EFFECTS = {
  rows: each('save'),
  rich: each('save'),
  by: each('save'),
  pages: each('save'),
  'paged-parts': [...each('save'), 'finish'],
  'first-of-two': [...each('check'), ...each('save'), 'finish'],
  'named-two': [...each('check'), ...each('save'), 'finish'],
  'mixed-two': [...each('check'), ...each('save')],
  'set-aside': each('save', GOOD_ROWS),
}
const ROWS_IN_A_TURN = 3

it.each(WORKFLOW_KINDS)('on %s, the releases take turns, and no row runs twice', async (kind) => {
  const store = empty(kind)
  const workers = [new Process(NEWEST, store), new Process(TODAY, store)] as const
  const [old, today] = workers
  for (const [name, all] of Object.entries(EFFECTS)) {
    await old.ask('add', name, [['file']])
    for (const turn of range(0, Math.ceil(all.length / ROWS_IN_A_TURN))) {
      const [from, to] = [turn * ROWS_IN_A_TURN, (turn + 1) * ROWS_IN_A_TURN]
      const { effects, warnings } = await workers[turn % 2].ask('importFile', name, { stopsAt: all[to] })
      expect(effects, `${name}, turn ${turn}`).toEqual(all.slice(from, to))
      if (!UNNAMED_TWINS.includes(name)) expect(warnings, name).toEqual([])
    }
    expect(await today.ask('call', name, 'stats'), name).toMatchObject({ ackedTotal: 1, ready: 0 })
  }
  expect(await today.ask('call', 'set-aside-bad', 'size')).toBe(BAD_ROWS.length)

  await old.ask('add', 'broadcast', [['file']])
  const effectsOf = async (worker: Process, stop = {}) => (await worker.ask('importFile', 'broadcast', stop)).effects
  expect(await effectsOf(old, { stopsAt: 'index', hangs: ['bill'] })).toEqual(['mail'])
  expect(await effectsOf(today, { stopsAt: 'bill' })).toEqual(['index'])
  expect(await effectsOf(old)).toEqual(['bill'])
})

it.each(WORKFLOW_KINDS)(
  'on %s, the last release loses no follow-up that waits behind an interrupted import',
  async (kind) => {
    const store = empty(kind)
    const [old, today] = [new Process(NEWEST, store), new Process(TODAY, store)]
    /** The last release imports three rows and stops. Today's producer then enqueues the file again. */
    async function interruptAndEnqueue(name: string): Promise<void> {
      await old.ask('add', name, [['file']])
      await old.ask('importFile', name, { stopsAt: 'save 3' })
      const answer = await today.ask('call', name, 'enqueue', 'new', { id: 'file', ifExists: 'again' })
      expect(answer.status).toBe('enqueued')
    }

    // The last release may replace the interrupted import, as it always did. Either way, the new version runs whole, and runs last.
    await interruptAndEnqueue('rows')
    const { effects } = await old.ask('importFile', 'rows')
    expect([each('save'), [...each('save', range(3, ROWS)), ...each('save')]]).toContainEqual(effects)
    expect(await today.ask('call', 'rows', 'stats')).toMatchObject({ ready: 0, delayed: 0, claimed: 0, dead: 0 })

    await interruptAndEnqueue('pages')
    expect(await old.ask('call', 'pages', 'cancel', 'file')).toBe('cancelled')
    expect(await today.ask('call', 'pages', 'stats')).toMatchObject({ ready: 0, delayed: 0, claimed: 0 })

    // The checkpoint that the last release has stored reaches the follow-up rule of today's worker.
    await interruptAndEnqueue('paged-parts')
    expect((await today.ask('importFile', 'paged-parts')).effects).toEqual([
      ...[...each('save', range(3, ROWS)), 'finish'],
      ...[...each('save'), 'finish'],
    ])
  },
)
