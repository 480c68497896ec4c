/** No cancel costs a recipe of the documents an attempt, or leaves a claim behind. */
import { abortable } from 'abort-controller-x'
import { batch } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it } from 'vitest'
import { programOf } from '../../../support/examples/recipes/excerpt.ts'
import { coroutines, forEver, NUMBERS, namesOf, RECIPES, type Recipe } from './recipes.ts'
import { sweepRecipe } from './sweep.ts'

/** These leave the acks to Millrace, but pass a signal on, or cancel their own work. */
const CANCELLED: Record<string, Recipe> = {
  'a race that the watch wins': {
    ...RECIPES['a race of an order and a watch'],
    within: 'const [shutdown, watchConnection] = [new AbortController(), (own) => untilAbort(signal, own)]\n$',
    names: (week, helpers) => ({ ...coroutines(week, helpers), untilAbort }),
  },
  'a spawn whose function ends': {
    ...RECIPES['a spawn with two forks'],
    within: `const [shutdown, refunds] = [new AbortController(), orders]
      warehouse.closingTime = (own) => untilAbort(signal, own)\n$`,
    names: (week, helpers) => ({ ...coroutines(week, helpers), untilAbort }),
  },
  'a fetch': {
    page: 'manual/outages',
    from: 'await orders.runWorker(async ({ payload, attempt, signal })',
    queue: 'orders',
    names: ({ call }) => ({ post: ({ signal }) => abortable(signal, call()).then(() => ({ ok: true })) }),
  },
  'a pool of threads': {
    page: 'manual/production',
    from: 'await images.runWorker(',
    queue: 'images',
    names: ({ call }) => ({ pool: { maxThreads: 2, run: (_, { signal }) => abortable(signal, call()) } }),
  },
  "the guide's import": {
    page: 'guide/5-production',
    from: 'await runWorker',
    until: 'await backend.close()',
    queue: 'files',
    names: ({ call }) => {
      const service = (_, signal) => abortable(signal, call())
      return { backend: memoryBackend(), enrich: service, save: service }
    },
    payloads: ['a\nb', 'c'],
  },
}

/** Spares the sweep hundreds of frames in which a batch only waits. */
const quickBatch = (options) => batch({ ...options, withinMs: 2 })

/** Fulfils when one of the signals has aborted. */
function untilAbort(...signals: AbortSignal[]): Promise<unknown> {
  return forEver(AbortSignal.any(signals)).catch(() => {})
}

it.each(Object.entries({ ...RECIPES, ...CANCELLED }))('%s loses no attempt to a cancel', async (_, recipe) => {
  const { payloads = NUMBERS, dead, left, options } = recipe
  const program = programOf(recipe)
  // A recipe that refuses messages on purpose refuses its first payload.
  await sweepRecipe({ payloads: payloads.slice(dead || left ? 1 : 0), options }, (week, helpers) => {
    const { queue, handler, write } = week
    const names = { [recipe.queue]: queue, queue, handler, batch: quickBatch, console: { log: write, error() {} } }
    return program({ ...names, ...recipe.names?.(week, helpers), ...namesOf(helpers.signal) })
  })
})

it('the sweep finds that "await using" counts a cancel as a failure', async () => {
  const sweep = sweepRecipe({ payloads: NUMBERS }, async ({ queue, call }, { signal }) => {
    await using order = await queue.receive({ signal })
    await abortable(signal, call())
    await order.ack()
  })
  await expect(sweep).rejects.toThrow('message a is acked, or is back in the queue with no attempt used')
})
