import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { ACCEPTED } from './accepted.ts'

const inOneLine = (text: string) => text.replaceAll(/\s+/g, ' ')

it('each accepted kind of difference quotes the newest version in the changelog', () => {
  const [, newest] = readFileSync(new URL('../../../../CHANGELOG.md', import.meta.url), 'utf8').split(/^## /m)
  const quotes = [...ACCEPTED.programs, ...ACCEPTED.chains].map(({ changelog }) => changelog)
  expect(quotes.filter((quote) => !inOneLine(newest).includes(quote))).toEqual([])
})
