/** The reference begins with `runWorker`. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../../../site/page.ts'
import { inTiers, TIERS } from '../../../site/reference/tiers.ts'

const read = (file: string) => readFileSync(join(ROOT, 'src', file), 'utf8')

it('each name in a tier of the reference is an export', async () => {
  const types = [...read('index.ts').matchAll(/export type \{(.*?)\}/gs)].flatMap(([, list]) => list.match(/\w+/g))
  const exported = [...Object.keys(await import('millrace')), ...types]
  const names = Object.values(TIERS).flatMap((tier) => tier.split(' '))
  expect(names.filter((name) => !exported.includes(name))).toEqual([])
})

it('a page of the reference begins with runWorker and its options, and keeps all other names', () => {
  const { sorted } = inTiers(['Backoff', 'run', 'RunWorkerOptions', 'runWorker'].map((name) => ({ name })))
  expect(sorted.map(({ name }) => name)).toEqual(['runWorker', 'RunWorkerOptions', 'run', 'Backoff'])
})
