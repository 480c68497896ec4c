/** Uses of each verb of the command, on the file of `shop.ts`. */
import { once } from 'node:events'
import { get } from 'node:http'
import { dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { vi } from 'vitest'
import { GroupCommit } from '../../../../src/sources/sqlite/group-commit.ts'
import { millrace } from '../../../support/cli/in-process.ts'
import { LOCKS, pass, watch } from '../../../support/sources/sqlite/locked-file/shop.ts'
import { tick } from '../../../support/wait.ts'

/** The URL of the store follows the verb. */
export const LINES = [
  'cancel orders ready',
  'cancel orders routed',
  'configure orders --max-deliveries 3',
  'copy',
  'dead orders',
  'dead orders --id routed',
  'delete trips failed --yes',
  'enqueue orders 1 --id new',
  'failed trips',
  'key-limits orders',
  'limit api',
  'pause orders',
  'pause-schedule plans yearly',
  'peek orders',
  'peek orders --search 1',
  'post trips waits mail 1',
  'purge orders --yes',
  'remove orders --force --yes',
  'rerun orders done',
  'resume orders',
  'resume-schedule plans yearly',
  'retries orders',
  'retry orders dead',
  'retry orders routed --from refused',
  'retry refused routed --payload 2',
  'run-now plans yearly',
  'runs trips',
  'schedules',
  'send trips waits go',
  'serve',
  'status',
  'timeline trips waits',
  'upgrade',
  'why orders routed',
]

/** Runs a line on a file. Fulfils with the exit code and the output. */
export function runLine(line: string, path: string) {
  const [verb, ...words] = line.split(' ')
  if (verb === 'serve') return serveOneRequest(`sqlite:${path}`)
  if (verb === 'copy') words.push(`sqlite:${join(dirname(path), 'copy.db')}`)
  return millrace(verb, `sqlite:${path}`, ...words)
}

/** Runs a line, and locks the file for good before the request with this number. */
export async function runAndLock(line: string, path: string, number: number) {
  let requests = 0
  const { run } = GroupCommit.prototype
  const spy = vi.spyOn(GroupCommit.prototype, 'run').mockImplementation(function (...given) {
    if (++requests === number) LOCKS['a writer'](this.connection.target.path)
    return run.apply(this, given)
  })
  const running = runLine(line, path)
  const watched = watch(running)
  while (!watched.end) await Promise.race([watched.ended, pass(requests >= number ? 2_500 : 250)])
  spy.mockRestore()
  return { ...(await running), answer: watched.end.answer, requests }
}

/** The server starts without its store, so its first answer stands for its output. */
async function serveOneRequest(url: string) {
  const serving = millrace('serve', url, '--port', '0')
  const { calls } = vi.mocked(process.stdout.write).mock
  while (calls.length === 0) await tick()
  const [base, key] = String(calls[0][0]).trim().split('#key=')
  const request = get(`${base}queues`, { agent: false, headers: { authorization: `Bearer ${key}` } })
  const [response] = await once(request, 'response')
  const body = await text(response)
  process.emit('SIGHUP')
  await serving
  return response.statusCode === 200 ? { code: 0, out: body, err: '' } : { code: 1, out: '', err: body }
}
