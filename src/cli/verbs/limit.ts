/**
 * The subcommand `limit`: shows the state of a `rateLimit` that several processes share, and can end a timed pause (a
 * cooldown) of that limit early.
 */
import type { Command } from 'commander'
import { shellWord } from '../../contract/text/safe-text.ts'
import { askLimit } from '../../diagnosis/shared-limit.ts'
import { amount, duration } from '../../diagnosis/words.ts'
import type { Backend } from '../../index.ts'
import { verb } from '../arguments.ts'
import { type OutputOptions, print } from '../output.ts'
import { onBackend } from '../store.ts'

interface LimitOptions extends OutputOptions {
  readonly key?: string
  readonly resume?: boolean
}

export function addLimit(program: Command): void {
  verb(program, 'limit', 'show a shared rateLimit, or end its cooldown')
    .argument('<name>', 'the name that the rateLimit has in your code')
    .option('--key <key>', 'a key that the by() of the rateLimit returns; write an array as JSON without spaces')
    .option('--resume', 'end the cooldown of a RetryAfter. Workers resume within 2 s')
    .action((url, name, options) => onBackend(url, (backend) => showLimit(backend, name, options)))
}

async function showLimit(backend: Backend, name: string, options: LimitOptions): Promise<void> {
  const { key, resume } = options
  const subject = `${key === undefined ? '' : `key ${shellWord(key)} of `}limit ${shellWord(name)}`
  const { limit, perMs, used, cooldownMs } = await askLimit(backend, name, key)
  if (limit === 0 && cooldownMs === 0)
    throw new Error(`${subject} is idle or unknown${key === undefined ? '. If it has keys, name one with --key' : ''}`)
  const resumed = resume === true && cooldownMs > 0
  if (resumed) await askLimit(backend, name, key, { cooldownMs: 0 })
  const running =
    cooldownMs > 0
      ? `It cools down for ${duration(cooldownMs)}, after a RetryAfter. --resume ends the cooldown.`
      : 'It has no cooldown.'
  const usage = `${subject} has used ${amount(used)} of ${amount(limit)} in the last ${amount(perMs)} ms.`
  const state = { name, key, limit, perMs, used, cooldownMs: resumed ? 0 : cooldownMs, resumed }
  print(state, options, () => `${usage} ${resumed ? 'Its cooldown has ended.' : running}`)
}
