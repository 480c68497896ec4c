import { describe, expect, it } from 'vitest'
import { assemble } from '../../../src/sources/redis/lua/assemble.ts'
import { scriptWith } from '../../../src/sources/redis/source.ts'

function assembled(text: string, module = 'function Tools.use() end'): string {
  return assemble({
    heads: [{ name: 'head.lua', text: 'local call, now = redis.call, 1' }],
    modules: [{ name: 'store/tools.lua', text: module }],
    main: { name: 'main.lua', text },
    constants: { READY: 3, NAMES: ['a', 'b'], LIMITS: { max: null } },
    commands: { HGET: 2, PEXPIRE: 2, ZRANGE: 3, ZRANGEBYSCORE: 3, SET: 2 },
  })
}

describe('a script that is put together', () => {
  it('has the values of its constants', () => {
    expect(assembled('return READY, NAMES, LIMITS')).toContain('return 3, ({ "a", "b" }), ({ max = false })')
  })

  it.each([
    `return 'READY', "-- READY"`,
    'return [[\n-- READY\n]]',
    'local t = { READY = now } return t.READY',
    'local READY = 1 return READY',
  ])('keeps a string, a field or a variable that has the name of a constant: %j', (text) => {
    expect(assembled(`${text} -- Says READY, or REDY.`).endsWith(`\n${text} `)).toBe(true)
  })

  it.each([
    [`call('PEXPIRE', now, READY)`, `call('PEXPIRE', now, ('%d'):format(3))`],
    [`redis.pcall('PEXPIRE', now, (now + 1) * 2)`, `redis.pcall('PEXPIRE', now, ('%d'):format((now + 1) * 2))`],
    [`call('ZRANGE', now, '0', now)`, `call('ZRANGE', now, '0', ('%d'):format(now))`],
    [`call('SET', now, now, 'PX', now)`, `call('SET', now, now, 'PX', ('%d'):format(now))`],
    [
      `call('ZRANGEBYSCORE', now, 0.5, now, 'LIMIT', 0, now)`,
      `call('ZRANGEBYSCORE', now, 0.5, now, 'LIMIT', ('%d'):format(0), ('%d'):format(now))`,
    ],
  ])('formats the integers of a command, and no other argument: %s', (text, formatted) => {
    expect(assembled(text).split('\n').at(-1)).toBe(formatted)
  })

  it.each([
    ['a constant', '\nreturn REDY', 'main.lua:2: REDY is not a constant, variable or module'],
    ['a variable', 'return nwo', 'main.lua:1: nwo is not a constant'],
    ['a variable without `local`', 'count = 1', 'main.lua:1: count is not a constant'],
    ['a module', 'Tool.use()', 'main.lua:1: Tool is not a constant'],
    ['a function of a module', 'Tools.uses()', 'main.lua:1: no file defines Tools.uses'],
    ['a command', `call('HGETALL', 'key')`, 'main.lua:1: access lists do not allow HGETALL'],
    ['a keyword', 'retrun 1', /^main\.lua: \[1:/],
  ])('fails for %s that is misspelt, and names its place', (_, text, message) => {
    expect(() => assembled(text)).toThrow(message)
  })

  it('fails for a misspelt constant in a module that no call uses', () => {
    expect(() => assembled('', 'function Tools.use() return REDY end')).toThrow(
      'store/tools.lua:1: REDY is not a constant',
    )
  })

  it('fails for a misspelt constant beside the files of the backend', () => {
    const main = { name: 'main.lua', text: 'return ownQueue[READY_KEY], ownQueue[REDY_KEY]' }
    expect(() => scriptWith(main)).toThrow('main.lua:1: REDY_KEY is not a constant')
  })
})
