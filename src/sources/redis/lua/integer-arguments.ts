/**
 * Finds the arguments of a command that Redis reads as integers. `assemble.ts` formats each of them.
 *
 * Left to itself, Redis 7.2.4 writes a round Lua number with an exponent, as in `1e+9`, and then refuses that text. Each
 * version refuses a fraction. Either error would end the script between two writes.
 */
import type { CallExpression, Expression } from 'luaparse'

/** The positions of the integers. The command is at 0, and its key at 1. Scores need no care, because they may be any number. */
const BY_COMMAND: Readonly<Record<string, readonly number[]>> = {
  ...{ PEXPIRE: [2], PEXPIREAT: [2], HINCRBY: [3] },
  ...{ LPOP: [2], LSET: [2], LRANGE: [2, 3], ZRANGE: [2, 3], ZREMRANGEBYRANK: [2, 3] },
}

/** How many integers follow an option. */
const BY_OPTION: Readonly<Record<string, number>> = { PX: 1, COUNT: 1, RANK: 1, MAXLEN: 1, LIMIT: 2 }

/** The integers of a call of `call` or `redis.pcall`, except those that the file has written as text. */
export function integerArgumentsOf({ arguments: all }: CallExpression): Expression[] {
  const ofCommand = (BY_COMMAND[textOf(all[0]) ?? ''] ?? []).flatMap((at) => all[at] ?? [])
  const ofOptions = all.flatMap((each, at) => all.slice(at + 1, at + 1 + (BY_OPTION[textOf(each) ?? ''] ?? 0)))
  return [...ofCommand, ...ofOptions].filter((each) => textOf(each) === undefined)
}

/** The text of a string literal. */
export function textOf(node: Expression | undefined): string | undefined {
  return node?.type === 'StringLiteral' ? node.raw.slice(1, -1) : undefined
}
