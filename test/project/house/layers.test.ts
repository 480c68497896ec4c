import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { LAYERS, refusalOf, specifiersIn } from './layers.js'

const SRC = fileURLToPath(new URL('../../../src', import.meta.url))
const IMPORTS = ['.', '../conformance']
  .flatMap((folder) =>
    readdirSync(join(SRC, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  )
  .filter((name) => /\.(?:tsx?|cjs)$/.test(name))
  .flatMap((name) =>
    specifiersIn(readFileSync(join(SRC, name), 'utf8')).map((each) => [name.replaceAll(sep, '/'), ...each]),
  )

it('each import of the source is one that the architecture allows', () => {
  expect(IMPORTS.length).toBeGreaterThan(3_000)
  expect(IMPORTS.flatMap(([file, specifier, isType]) => refusalOf(file, specifier, isType) ?? [])).toEqual([])
})

it('the table of layers names only paths that exist', () => {
  const paths = LAYERS.flatMap(({ path, imports }) => [path, ...imports])
  expect(paths.filter((path) => !existsSync(join(SRC, path)))).toEqual([])
})

it.each([
  ['contract/driver/driver.ts', "import { Queue } from '../queue.js'"],
  ['engine/store/hints.ts', "import { HeldClaim } from '../claim/held-claim.js'"],
  ['engine/delivery/failure/decide.ts', "import { x } from '../claim/delivery.js'"],
  ['workflow/stored/record.ts', "import type { x } from '../runs/handler.js'"],
  ['engine/border/flow.ts', "import { x } from '../../diagnosis/words.js'"],
  ['operators/batch.ts', "import { x } from '../steering/retry-step.js'"],
  ['sources/lifecycle/gate.ts', "import { x } from '../backend/base-backend.js'"],
  ['sources/redis/backend.ts', "import {\n  x,\n} from '../sqlite/database.js'"],
  ['sources/memory/index.ts', "import Redis from 'ioredis'"],
  ['copy/copy.ts', "export { x } from '../sources/redis/index.js'"],
  ['workflow/stored/record.ts', "import { x } from '../runs/handler.js'"],
  ['workflow/schedules/schedules.ts', "import { x } from '../stored/record.js'"],
  ['workflow/runs/handler.ts', "import { x } from '../../broker/index.js'"],
  ['diagnosis/words.ts', "const { x } = await import('../cli/main.js')"],
  ['steering/retry-step.ts', "import '../testing/index.js'"],
  ['testing/index.ts', "export { conformance } from '../../conformance/index.js'"],
  ['../conformance/kit.ts', "import { it } from 'vitest'"],
  ['page/shell/app.tsx', "import { Queue } from '../../queue.js'"],
  ['broker/sqs/sqs.ts', "import type { SQSClient } from '@aws-sdk/client-sqs'"],
  ['otel/index.ts', "const sdk = require('@opentelemetry/sdk-node')"],
  ['index.ts', "export * from './workflow/index.js'"],
  ['new-folder/a.ts', "import { x } from '../contract/errors.js'"],
])('refuses a planted import in %s: %j', (file, code) => {
  expect(specifiersIn(code).map((each) => refusalOf(file, ...each))).toEqual([expect.any(String)])
})
