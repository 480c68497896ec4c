/** Runs that are already stored continue while their store is full for 15 s, on a real Redis and on a real, small disk. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { freshFolder } from '../../support/sources/sqlite/rig.ts'
import type { OrdersReport } from './children/orders.ts'

const TIMEOUT_MS = 180_000
const REJECTED = 'ERR_MILLRACE_BACKEND'
const program = await bundled(new URL('./children/orders.ts', import.meta.url))

/** Starts Node with a disk of 32 MB on the folder. Only that process sees the mount. */
function onSmallDisk(folder: string): string[] {
  const script = 'mount -t tmpfs -o size=32m tmpfs "$0" && exec "$@"'
  return ['unshare', '--user', '--map-root-user', '--mount', 'sh', '-c', script, folder, process.execPath]
}

const [command, ...rest] = onSmallDisk('/tmp')
const canMount = spawnSync(command as string, [...rest, '--version']).status === 0

async function reportOf(child: Child<OrdersReport>): Promise<OrdersReport> {
  const report = await child.hear()
  await child.end()
  return report
}

function onSqlite(filler: string): Promise<OrdersReport> {
  const folder = freshFolder()
  return reportOf(new Child(program, [join(folder, 'orders.db'), filler], onSmallDisk(folder)))
}

function expectEachStepOnce({ repeated, refunds, states }: OrdersReport): void {
  expect(repeated).toEqual([])
  expect(refunds).toBe(0)
  expect(new Set(states)).toEqual(new Set(['done']))
}

function expectOnlyNewWorkRejected({ whileFull, stepsWhileFull }: OrdersReport): void {
  expect(whileFull).toEqual({
    start: REJECTED,
    send: REJECTED,
    enqueue: REJECTED,
    cancel: 'cancelling',
    outcome: 'cancelled',
  })
  expect(stepsWhileFull).toBeGreaterThan(0)
}

it(
  'on Redis at maxmemory, no step repeats and no run fails, while new runs, values and messages are rejected',
  async () => {
    const server = await startRedis()
    onTestFinished(() => server.stop())
    const report = await reportOf(new Child(program, [server.url, 'maxmemory']))
    expectEachStepOnce(report)
    expectOnlyNewWorkRejected(report)
  },
  TIMEOUT_MS,
)

it.skipIf(!canMount)(
  'on a disk that SQLite has filled, no step repeats and no run fails, while new runs, values and messages are rejected',
  async () => {
    const report = await onSqlite('a backlog')
    expectEachStepOnce(report)
    expectOnlyNewWorkRejected(report)
  },
  TIMEOUT_MS,
)

it.skipIf(!canMount)(
  'on a disk that another file has filled to its last byte, no step repeats and no run fails',
  async () => expectEachStepOnce(await onSqlite('another file')),
  TIMEOUT_MS,
)
