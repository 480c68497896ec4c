/**
 * Finds the arguments of a Redis command that must be integers, so that `assemble.ts` can format them explicitly.
 *
 * Redis 7.2.4 converts a round Lua number to text with an exponent, such as `1e+9`, and then rejects that text. Every
 * version rejects a fraction. Either error would abort the script between two writes.
 */
import type { CallExpression, Expression } from 'luaparse'

/**
 * The positions of each command's integer arguments. The command name is at 0, and its key at 1. Scores are not listed,
 * because they may be any number.
 */
const BY_COMMAND: Readonly<Record<string, readonly number[]>> = {
  ...{ PEXPIRE: [2], PEXPIREAT: [2], HINCRBY: [3] },
  ...{ LPOP: [2], LSET: [2], LRANGE: [2, 3], ZRANGE: [2, 3], ZREMRANGEBYRANK: [2, 3] },
}

/** How many integer arguments follow each option keyword. */
const BY_OPTION: Readonly<Record<string, number>> = { PX: 1, COUNT: 1, RANK: 1, MAXLEN: 1, LIMIT: 2 }

/** Returns the integer arguments in a `call(…)` or `redis.pcall(…)`, except those that are already string literals. */
export function integerArgumentsOf({ arguments: all }: CallExpression): Expression[] {
  const ofCommand = (BY_COMMAND[textOf(all[0]) ?? ''] ?? []).flatMap((at) => all[at] ?? [])
  const ofOptions = all.flatMap((each, at) => all.slice(at + 1, at + 1 + (BY_OPTION[textOf(each) ?? ''] ?? 0)))
  return [...ofCommand, ...ofOptions].filter((each) => textOf(each) === undefined)
}

/** Returns the content of a string literal, or `undefined` for any other node. */
export function textOf(node: Expression | undefined): string | undefined {
  return node?.type === 'StringLiteral' ? node.raw.slice(1, -1) : undefined
}
