/** Types as a user of the release d6b27d38 wrote them, where later options, parameters and members could get in their way. */
import {
  type AdaptiveOptions,
  adaptive,
  type CountedParts,
  type Delivery,
  type Flow,
  mapParts,
  mapPayload,
  mergeMap,
  Outage,
  type OutageReport,
  type OutlastOutagesOptions,
  outlastOutages,
  type PartCounts,
  pipe,
  type Queue,
  type QueueWorkerOptions,
  type RunWorkerOptions,
  runWorker,
  type SinkSummary,
} from 'millrace'
import { expectTypeOf, it } from 'vitest'

declare const files: Queue<string>
declare function save(row: Delivery<string>): Promise<void>

it('a program may give one object of options to both kinds of workers', () => {
  const shared: RunWorkerOptions = { handleSignals: false, isolateKeys: false, outlastOutages: { maxMs: 1_000 } }
  const own: QueueWorkerOptions = { ...shared, concurrency: adaptive({ max: 8 }), timeoutMs: 5_000 }
  expectTypeOf(runWorker(files.source(), shared)).resolves.toEqualTypeOf<SinkSummary>()
  expectTypeOf(files.runWorker(save, own)).resolves.toEqualTypeOf<SinkSummary>()
})

it('the functions of outlastOutages may have further parameters, and a program may call them', () => {
  const options: OutlastOutagesOptions = {
    when: (error, text = 'busy') => String(error).includes(text),
    by: ({ payload }, base = 'https://example.com') => new URL(String(payload), base).host,
  }
  expectTypeOf(pipe(files.source(), outlastOutages(options))).toEqualTypeOf<Flow<Delivery<string>>>()
  expectTypeOf(options.when?.(new Outage())).toEqualTypeOf<boolean | undefined>()
  expectTypeOf(options.by?.({ key: 'anna', headers: {}, payload: '/' })).toEqualTypeOf<string | undefined>()
  expectTypeOf(options.maxMs).toEqualTypeOf<number | undefined>()
  expectTypeOf<AdaptiveOptions['initial']>().toEqualTypeOf<number | undefined>()
})

it('a program may extend Outage', () => {
  class Maintenance extends Outage {
    readonly until = new Date()
  }
  expectTypeOf(new Maintenance('closed', { cause: 503 })).toExtend<{ code: 'ERR_MILLRACE_OUTAGE' }>()
})

it('a program may write counts and outages, as its own tests do', () => {
  const counts: PartCounts = { done: 2, setAside: 0, setAsideIds: [] }
  const summarise = ({ whole, counts }: CountedParts<string, unknown>) => `${whole}: ${counts.done}`
  summarise({ whole: 'a.csv', parts: [], indexes: [], counts })
  const rows = mapParts((text: string) => text.split('\n'), mergeMap(save, 1), { resumable: true })
  expectTypeOf(pipe(files.source(), rows, mapPayload(summarise))).toEqualTypeOf<Flow<Delivery<string>>>()
  expectTypeOf({ step: 'save', since: 0, error: 'refused', id: 'a' }).toExtend<OutageReport>()
})
