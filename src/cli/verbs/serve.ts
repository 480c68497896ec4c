/** Declares the subcommand `serve` and its options. The server itself is in `../serve.ts`. */

import { type Command, InvalidArgumentError } from 'commander'
import { verb } from '../arguments.ts'
import { onBackend } from '../store.ts'
import { wholeNumber } from '../values.ts'

/** The default port. It spells MILL on a phone keypad. */
const PORT = 6455

export function addServe(program: Command): void {
  verb(program, 'serve', 'serve the dashboard, /metrics and the HTTP API for all queues')
    .option('--host <address>', 'the address to listen on', '127.0.0.1')
    .option('--port <number>', 'the port to listen on; 0 picks a free one', wholeNumber(0, 65_535), PORT)
    .option('--read-only', 'refuse all changes')
    .option(
      '--hide-payloads',
      "show no payloads, headers, cursors, progress or results. A handler's own errors still show",
    )
    .option('--allow-host <name>', 'a name of this server besides localhost; repeat it for more', addHost)
    .action(async (url, options) => {
      // Import the server lazily, so that other subcommands do not load it.
      const { serveStore } = await import('../serve.ts')
      await onBackend(url, (backend, signal) => serveStore(backend, options, signal), { isServer: true })
    })
}

function addHost(name: string, earlier: readonly string[] = []): string[] {
  if (!/^[\w*.-]+$/.test(name)) throw new InvalidArgumentError('It must be one name, without a scheme or a port.')
  return [...earlier, name]
}
