import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { PostgresServer } from '../../../test/support/servers/postgres/server.ts'
import { sum } from '../numbers.ts'

const US_PER_CLOCK_TICK = 10_000

/** The processor time of a server's processes, also of those that have ended. Needs Linux. */
export async function cpuUsOfPostgres(server: PostgresServer): Promise<number> {
  const pid = Number.parseInt(await readFile(join(server.dir, 'postmaster.pid'), 'utf8'), 10)
  const numbersIn = async (path: string): Promise<number[]> =>
    (await readFile(`/proc/${path}`, 'utf8')).trim().split(' ').map(Number)
  const living = [pid, ...(await numbersIn(`${pid}/task/${pid}/children`))]
  const times = await Promise.all(living.map((each) => numbersIn(`${each}/schedstat`).catch(() => [])))
  const ticksOfEnded = sum((await numbersIn(`${pid}/stat`)).slice(15, 17))
  return sum(times.map(([ns = 0]) => ns / 1000)) + ticksOfEnded * US_PER_CLOCK_TICK
}
