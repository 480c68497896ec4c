/** Each recipe of the documents that acks or drops messages runs through a bad week, and must lose nothing. */
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { blocksIn, PAGES, programOf } from '../../../support/examples/recipes/excerpt.ts'
import { listed } from '../../../support/splits/kit.ts'
import { badWeek } from './bad-week.ts'
import { NUMBERS, namesOf, RECIPES } from './recipes.ts'

/** A part of each other block that settles messages, and why a bad week says nothing about that block. */
const EXEMPT = {
  autoAck: 'The page says that it delivers at most once',
  'ackWithin(':
    'The ack and the work are one transaction of PostgreSQL. See test/features/transactions and test/project/package/orms',
  'ackIn(': 'The ack and the work are one transaction of SQLite. See test/features/transactions',
}

/** Moves the messages of a queue for dead letters back. */
async function moveBack(from, to): Promise<number> {
  const moved = await listed(from.peek())
  for (const { payload } of moved)
    await to.enqueue(payload instanceof Uint8Array ? JSON.parse(`${Buffer.from(payload)}`) : payload)
  await from.purge()
  return moved.length
}

it.each(Object.entries(RECIPES))('%s loses nothing', (_, recipe) =>
  marbles(async (helpers) => {
    const { payloads = NUMBERS, effects = payloads, dead = 0, left = 0, deadIn } = recipe
    const week = badWeek(helpers, recipe.options)
    const { queue, handler, write } = week
    const console = { log: write, error() {} }
    const names = { [recipe.queue]: queue, queue, handler, console, ...recipe.names?.(week, helpers) }
    const program = programOf(recipe)
    await queue.enqueueAll(payloads.map((payload) => ({ payload })))

    const { stops, requeued, errors } = await week.play(
      (signal) => program({ ...names, ...namesOf(signal) }),
      async () => (await queue.deadLetters.requeueAll()) + (deadIn ? await moveBack(names[deadIn], queue) : 0),
    )

    expect(week.effects).toEqual(new Set(effects))
    const { stats } = queue.inspect()
    expect([stats.ready + stats.delayed, stats.claimed, stats.dead]).toEqual([left, 0, dead])
    expect(['Error', 'AbortError']).toEqual(expect.arrayContaining(errors))
    expect(stops).toBe(2)
    expect(requeued).toBeGreaterThan(dead)
  }),
)

it('each block of the documents that acks or drops messages is such a recipe', () => {
  const settles = /\back(In|Within)?\(|\bforward\(|toQueue\(|through\(|otherwise:|setAside:|autoAck/
  const untested = PAGES.filter((page) => !page.includes('upgrading')).flatMap((page) => {
    const known = [
      ...Object.keys(EXEMPT),
      ...Object.values(RECIPES).flatMap((recipe) => (recipe.page === page ? recipe.from : [])),
    ]
    return blocksIn(page).filter((code) => settles.test(code) && !known.some((text) => code.includes(text)))
  })
  expect(untested).toEqual([])
})
