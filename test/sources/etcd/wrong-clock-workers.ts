/** Workers in child processes, whose wall clocks the test sets. The clock of the test is right. */
import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { afterAll, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'

export const MINUTE_MS = 60_000
export const HOUR_MS = 60 * MINUTE_MS

/** Starts a server for a test file. Returns a function that gives one test its queue and its worker. */
export async function wrongClockWorkers() {
  const program = await bundled(new URL('children/wrong-clock.ts', import.meta.url))
  const server = await startEtcd()
  afterAll(() => server.stop())
  let tests = 0

  return function start() {
    const prefix = `clock-${++tests}/`
    const backend = etcdBackend({ hosts: server.url, prefix })
    onTestFinished(() => backend.close())
    const child = new Child<{ nth: number; answer: unknown }>(program, [server.url, prefix])
    let calls = 0
    async function worker(name: string, ...args: unknown[]) {
      const nth = ++calls
      child.tell({ nth, name, args })
      return (await child.hear((said) => said.nth === nth)).answer
    }
    return { backend, worker, queue: new Queue<string>('q', { backend }) }
  }
}
