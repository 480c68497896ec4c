import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { FROM_SOURCES } from '../../support/entry-files.ts'

const PROGRAM = fileURLToPath(new URL('children/vectors.ts', import.meta.url))

it.each([
  ['0', ['40000', '100'], ['dead-letter heap', 'saved 100']],
  ['0', ['15000'], ['saved 15000']],
  ['15000', Array(8).fill('1500'), Array(8).fill('saved 1500')],
])(
  'beside %s vectors in a heap of 256 MB, mapParts ends documents of %j vectors as %j',
  async (cached, documents, expected) => {
    const args = ['--max-old-space-size=256', FROM_SOURCES, PROGRAM, cached, ...documents]
    const { stdout } = await promisify(execFile)(process.execPath, args)
    expect(stdout.trim().split('\n').sort()).toEqual(expected)
  },
)
