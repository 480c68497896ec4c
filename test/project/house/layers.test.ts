import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { isAbove, LAYERS, ORDERS, refusalOf, specifiersIn, targetOf } from './layers.ts'

const SRC = fileURLToPath(new URL('../../../src', import.meta.url))
const IMPORTS = ['.', '../conformance']
  .flatMap((folder) =>
    readdirSync(join(SRC, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  )
  .filter((name) => /\.(?:tsx?|cjs)$/.test(name))
  .flatMap((name) =>
    specifiersIn(readFileSync(join(SRC, name), 'utf8')).map((each) => [name.replaceAll(sep, '/'), ...each]),
  )

/** The imports of types that point upwards in `engine`. Before you add one, try to move the type, or to pass only the value that is needed. */
const UPWARDS = [
  'claim/acked-buffer.ts → border/rxjs/acked-counts.ts',
  'claim/context.ts → source/workload.ts',
  'claim/cursor.ts → splits/finished-parts.ts',
  'claim/held-claim.ts → border/rxjs/offer.ts',
  'claim/held-claim.ts → splits/parts.ts',
  'claim/held-claim.ts → step/step.ts',
  'claim/part-claim.ts → splits/parts.ts',
  'claim/part-claim.ts → splits/set-aside.ts',
  'claim/store-claim.ts → source/workload.ts',
  'claim/store-claim.ts → splits/parts.ts',
  'delivery/failure/policies.ts → recovery/outages/outages.ts',
  'delivery/failure/policies.ts → recovery/outages/service.ts',
  'delivery/failure/policies.ts → recovery/outages/step-outages.ts',
  'delivery/passage.ts → step/rates/rate-charges.ts',
  'delivery/passage.ts → step/step.ts',
  'delivery/passage.ts → step/time-limit.ts',
  'letters/forward.ts → delivery/delivery.ts',
  'recovery/cooldowns/refusal.ts → step/step.ts',
  'recovery/failed-call.ts → step/work.ts',
  'recovery/outages/probe-throttle.ts → source/throttles.ts',
  'source/border.ts → border/rxjs/box.ts',
  'source/border.ts → border/rxjs/pushed-reader.ts',
  'source/demand.ts → lanes/shares/shared-lanes.ts',
  'source/scope-options.ts → lanes/shares/shared-lanes.ts',
]

it('each import of the source is one that the architecture allows', () => {
  expect(IMPORTS.length).toBeGreaterThan(3_000)
  expect(IMPORTS.flatMap(([file, specifier, isType]) => refusalOf(file, specifier, isType) ?? [])).toEqual([])
})

it('the table of layers names only paths that exist', () => {
  const paths = LAYERS.flatMap(({ path, imports }) => [path, ...imports])
  expect(paths.filter((path) => !existsSync(join(SRC, path)))).toEqual([])
})

it('the row of the engine names each of its folders once, and nothing else', () => {
  const row = ORDERS.flat().filter((path) => path.startsWith('engine/'))
  const entries = readdirSync(join(SRC, 'engine')).map((name) => `engine/${name}`)
  expect(row.sort()).toEqual(entries.sort())
  expect(entries.filter((path) => path.endsWith('.ts'))).toEqual([])
})

it('only the listed imports point upwards', () => {
  const upwards = IMPORTS.filter(([file, specifier]) => isAbove(targetOf(file, specifier), file)).map(
    ([file, specifier]) => `${file} → ${targetOf(file, specifier)}`.replaceAll('engine/', ''),
  )
  expect(upwards.sort()).toEqual(UPWARDS)
})

it('at most 25 imports point upwards, and none from the three lowest folders', () => {
  expect(UPWARDS.length).toBeLessThanOrEqual(25)
  expect(UPWARDS.filter((each) => /^(async|observe|store)\//.test(each))).toEqual([])
})

it.each([
  ['contract/driver/driver.ts', "import { Queue } from '../../queue.ts'"],
  ['engine/store/hints.ts', "import { HeldClaim } from '../claim/held-claim.ts'"],
  ['engine/delivery/failure/decide.ts', "import { x } from '../../recovery/recovery.ts'"],
  ['workflow/stored/record.ts', "import type { x } from '../runs/handler.ts'"],
  ['engine/border/flow.ts', "import { x } from '../../diagnosis/words.ts'"],
  ['operators/batch.ts', "import { x } from '../steering/retry-step.ts'"],
  ['sources/lifecycle/gate.ts', "import { x } from '../backend/base-backend.ts'"],
  ['sources/redis/backend.ts', "import {\n  x,\n} from '../sqlite/database.ts'"],
  ['sources/memory/index.ts', "import Redis from 'ioredis'"],
  ['copy/copy.ts', "export { x } from '../sources/redis/index.ts'"],
  ['workflow/stored/record.ts', "import { x } from '../runs/handler.ts'"],
  ['workflow/schedules/schedules.ts', "import { x } from '../stored/record.ts'"],
  ['workflow/runs/handler.ts', "import { x } from '../../broker/index.ts'"],
  ['diagnosis/words.ts', "const { x } = await import('../cli/main.ts')"],
  ['steering/retry-step.ts', "import '../testing/index.ts'"],
  ['testing/index.ts', "export { conformance } from '../../conformance/index.ts'"],
  ['../conformance/kit.ts', "import { it } from 'vitest'"],
  ['page/shell/app.tsx', "import { Queue } from '../../queue.ts'"],
  ['broker/sqs/sqs.ts', "import type { SQSClient } from '@aws-sdk/client-sqs'"],
  ['otel/index.ts', "const sdk = require('@opentelemetry/sdk-node')"],
  ['index.ts', "export * from './workflow/index.ts'"],
  ['new-folder/a.ts', "import { x } from '../contract/errors/errors.ts'"],
])('refuses a planted import in %s: %j', (file, code) => {
  expect(specifiersIn(code).map((each) => refusalOf(file, ...each))).toEqual([expect.any(String)])
})
