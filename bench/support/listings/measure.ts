/** Runs one case in a process of its own, with a small heap. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'

export const HEAP_MB = 64

export interface Usage {
  /** Processor time. */
  readonly ms: number
  /** The peak of resident memory. */
  readonly mb: number
}

/** `maxRSS` would count the memory of this process too, from which the child was forked. */
const REPORT = `
  import { existsSync, readFileSync, writeSync } from 'node:fs'
  process.on('exit', () => {
    const { user, system } = process.cpuUsage(globalThis.cpuBefore)
    const status = existsSync('/proc/self/status') ? readFileSync('/proc/self/status', 'utf8') : ''
    const kib = /VmHWM:\\s*(\\d+)/.exec(status)?.[1] ?? process.resourceUsage().maxRSS
    writeSync(3, JSON.stringify({ ms: (user + system) / 1000, mb: kib / 1024 }))
  })`

/** Rejects if the process fails, for want of heap say. */
export async function measure(args: readonly string[], url: string): Promise<Usage> {
  const flags = [`--max-old-space-size=${HEAP_MB}`, '--import', `data:text/javascript,${encodeURIComponent(REPORT)}`]
  const child = spawn(process.execPath, [...flags, ...args], {
    env: { MILLRACE_URL: url },
    stdio: ['ignore', 'ignore', 'inherit', 'pipe'],
  })
  const [usage, [code]] = await Promise.all([text(child.stdio[3] as Readable), once(child, 'close')])
  if (code !== 0) throw new Error(`${args.join(' ')} has ended with ${code}`)
  return JSON.parse(usage)
}
