import { describe, expect, it } from 'vitest'
import { commandLine } from '../../src/cli/output.ts'

describe('a command to copy', () => {
  it.each([
    ['sqlite:jobs.db', 'sqlite:jobs.db'],
    ['redis://ada@10.0.0.1:6379/2', 'redis://ada@10.0.0.1:6379/2'],
    ['redis://:secret@10.0.0.1', 'redis://:PASSWORD@10.0.0.1'],
    ['postgres://ada:12/secret@db/shop', 'postgres://ada:PASSWORD@db/shop'],
    ['postgresql://db:5432?user=a@b&password=se@cret', "'postgresql://db:5432?user=a@b&password=PASSWORD'"],
    ['etcd://ada:secret@a:2379,b:2379/shop/', 'etcd://ada:PASSWORD@a:2379,b:2379/shop/'],
    ['redis://a:6379?hashTag=t&password=secret', "'redis://a:6379?hashTag=t&password=PASSWORD'"],
  ])('names %s without its password', (url, shown) => {
    expect(commandLine('pause', url, ['mails'])).toBe(`npx millrace pause ${shown} mails`)
  })

  it('quotes what a shell would not take as it is', () => {
    expect(commandLine('why', 'sqlite:a.db', ['my mails', "ada's"])).toBe(
      "npx millrace why sqlite:a.db 'my mails' 'ada'\\''s'",
    )
  })
})
