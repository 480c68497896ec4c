/** Options that are refused before the file is opened. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { InvalidOptionError } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { describe, expect, it } from 'vitest'
import { connect, freshFolder, freshPath } from '../../support/sources/sqlite/rig.ts'

function refusal(database: unknown, options?: unknown): unknown {
  try {
    sqliteBackend(database as string, options as object)
    return undefined
  } catch (error) {
    expect(error).toBeInstanceOf(InvalidOptionError)
    const { field, value } = error as InvalidOptionError
    return { field, value }
  }
}

describe('the options of sqliteBackend', () => {
  it.each([
    ['durability', 'x'],
    ['durability', 'FULL'],
    ['durability', 1],
    ['durability', null],
    ['busyTimeoutMs', -1],
    ['busyTimeoutMs', Number.NaN],
    ['busyTimeoutMs', Number.POSITIVE_INFINITY],
    ['busyTimeoutMs', '5'],
    ['busyTimeoutMs', null],
    ['busyTimeout', 5],
    ['toString', 5],
    ['readonly', true],
  ])('are refused if one is invalid, and no file is created: %s: %s', (name, value) => {
    const path = freshPath()
    expect(refusal(path, { [name]: value })).toEqual({ field: `sqliteBackend.${name}`, value })
    expect(existsSync(path)).toBe(false)
  })

  it.each([[5], ['durability'], [[]], [null]])('are refused if they are no object: %j', (options) => {
    expect(refusal(freshPath(), options)).toEqual({ field: 'sqliteBackend', value: options })
  })

  it.each([[undefined], [null], [''], ['a\0b'], [5], [{}], [['a.db']], [Buffer.from('a.db')]])(
    'do not make up for a target that is no database: %j',
    (database) => {
      expect(refusal(database)).toEqual({ field: 'database', value: database })
    },
  )

  it('do not make up for a database that its owner has closed', () => {
    const database = connect(freshPath())
    database.close()
    expect(refusal(database)).toEqual({ field: 'database', value: database })
  })

  it('create no file before the first use', async () => {
    const path = join(freshFolder(), 'a.db')
    await sqliteBackend(path, { durability: 'full', busyTimeoutMs: 0 }).close()
    await sqliteBackend(path, {}).close()
    expect(existsSync(path)).toBe(false)
  })
})
