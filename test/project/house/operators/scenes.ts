/** The functions that the diagram of each operator calls. The index lists the operators in these groups, and in this order. */
import { Outage } from 'millrace'
import type { Scene } from './play.ts'

const PARTS = { a: ['1', '2', '3'], b: ['4', '5'] }
const split = (payload: keyof typeof PARTS) => PARTS[payload]

async function* pairs<T>(deliveries: AsyncIterable<T>): AsyncGenerator<T[]> {
  const pair: T[] = []
  for await (const delivery of deliveries) if (pair.push(delivery) === 2) yield pair.splice(0)
}

/** a, b and c have one key, and x and y have another. */
const TWO_KEYS = Object.fromEntries([...'abcxy'].map((id) => [id, { payload: id, key: id < 'x' ? 'one' : 'other' }]))

export const GROUPS: Record<string, Record<string, Scene>> = {
  Handlers: {
    mergeMap: { names: (run) => ({ save: run.work('save', 3, { takes: { a: 6, d: 8 } }) }) },
    concatMap: { names: (run) => ({ save: run.work('save', 3, { fails: ['b'] }) }) },
    mergeMapSettled: { names: (run) => ({ save: run.work('save', 4, { fails: ['b'] }) }) },
    handle: { names: (run) => ({ save: run.work('save', 5) }) },
  },
  'Transforming and filtering': {
    mapPayload: { names: (run) => ({ enrich: run.work('enrich', 3), save: run.work('save', 4) }) },
    filter: {
      names: (run) => {
        const lookUp = run.work('isNew', 2)
        return { isNew: (delivery) => lookUp(delivery).then(({ id }) => id !== 'b'), save: run.work('save', 3) }
      },
    },
    through: { names: (run) => ({ pairs, match: run.work('match', 6) }) },
  },
  'Batching and splitting': {
    batch: { names: (run) => ({ insert: run.work('insert', 8, { takes: { '(de)': 6 } }) }) },
    mapBatch: { names: (run) => ({ embed: run.work('embed', 5), save: run.work('save', 2) }) },
    flatMapPayload: { names: (run) => ({ rowsOf: split, save: run.work('save', 4, { takes: { 1: 3 } }) }) },
    mapParts: { names: (run) => ({ pagesOf: split, scan: run.work('scan', 3), save: run.work('save', 2) }) },
  },
  'Merging and branching': {
    merge: { names: (run) => ({ urgent: run.source('urgent'), bulk: run.source('bulk'), save: run.work('save', 2) }) },
    route: {
      names: (run) => ({
        kindOf: ({ id }) => (id < 'x' ? 'order' : 'click'),
        charge: run.work('charge', 6),
        count: run.work('count', 2),
      }),
    },
    broadcast: { names: (run) => ({ save: run.work('save', 2), index: run.work('index', 4) }) },
  },
  Limits: {
    rateLimit: { names: (run) => ({ send: run.work('send', 2) }) },
    oneAtATime: { messages: TWO_KEYS, names: (run) => ({ apply: run.work('apply', 4) }) },
    bulkhead: { messages: TWO_KEYS, names: (run) => ({ save: run.work('save', 6) }) },
  },
  'Failure policies': {
    retryLater: { names: (run) => ({ charge: run.work('charge', 2, { fails: ['a', 'a'] }) }) },
    retryInPlace: { names: (run) => ({ charge: run.work('charge', 2, { fails: ['a', 'a'] }) }) },
    deadLetter: {
      names: (run) => ({ isRefused: (_, { id }) => id === 'a', charge: run.work('charge', 3, { fails: ['a', 'b'] }) }),
    },
    outlastOutages: {
      names: (run) => {
        const charge = run.work('charge', 2, { fails: ['a'] })
        return { charge: (delivery) => charge(delivery).catch(() => Promise.reject(new Outage())) }
      },
    },
    circuitBreaker: { names: (run) => ({ charge: run.work('charge', 3, { fails: ['a', 'b'] }) }) },
  },
}
