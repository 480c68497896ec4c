/** Fills a small disk with dead letters, uses each remedy of the command there, and reports what has happened. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Queue, type QueueOptions } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { runCommand } from '../../../../src/cli/program.ts'

export type RemediesReport = Readonly<Record<string, unknown>>

const [folder = ''] = process.argv.slice(2)
const url = `sqlite:${join(folder, 'queues.db')}`
const PAYLOAD = 'x'.repeat(100_000)
/** Together twice the size of the disk. */
const MANY = 250

async function millrace(verb: string, ...words: string[]): Promise<string> {
  let printed = ''
  process.stdout.write = process.stderr.write = (text: unknown) => {
    printed += text
    return true
  }
  await runCommand([verb, url, ...words])
  const code = process.exitCode ?? 0
  process.exitCode = undefined
  return `exit ${code}: ${printed}`
}

/** A service that stays open meanwhile, and so keeps its log. */
function open(name: string, options: Partial<QueueOptions<string>> = {}): Queue<string> {
  return new Queue<string>(name, { backend: sqliteBackend(url), onWarning() {}, ...options })
}

/** Fulfils with the error that has stopped it, or with `'all'`. */
async function pass(queue: Queue<string>, end: 'ack' | 'deadLetter' | 'none'): Promise<string> {
  try {
    for (let count = 0; count < MANY; count += 1) {
      await queue.enqueue(PAYLOAD)
      if (end !== 'none') await (await queue.tryReceive())?.[end](undefined as never)
    }
    return 'all'
  } catch (error) {
    return String(error)
  }
}

const report: Record<string, unknown> = {}
const scans = open('scans')
report['filled'] = await pass(scans, 'deadLetter')
report['status'] = await millrace('status')
report['purgeDead'] = await millrace('dead', 'scans', '--purge', '--yes')
report['filledByBacklog'] = await pass(scans, 'none')
report['acked'] = await scans.tryReceive().then((delivery) => delivery?.ack(), String)
await pass(scans, 'none')
report['purge'] = await millrace('purge', 'scans', '--yes')
await pass(scans, 'deadLetter')
report['configure'] = await millrace('configure', 'scans', '--max-dead', '5', '--yes')
report['withMaxDead'] = await pass(scans, 'deadLetter')
const kept = open('kept', { history: { maxBytes: 1_000_000 } })
report['withMaxBytes'] = await kept.stats().then(() => pass(kept, 'ack'), String)
await Promise.all([scans.close(), kept.close()])

const ballast = join(folder, 'ballast')
try {
  writeFileSync(ballast, Buffer.alloc(MANY * PAYLOAD.length))
} catch {}
report['byAnotherFile'] = await millrace('status')
rmSync(ballast)
report['atLast'] = await millrace('status')
process.send?.(report)
process.disconnect()
