/** `openDriver` fills the gaps of a driver. The compiler accepts a needless `?.`, so these tests refuse it. */
import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, it } from 'vitest'
import { FALLBACKS } from '../../../src/contract/driver/whole-driver.ts'
import { ROOT } from '../../support/test-files.ts'
import { codeIn } from './files.ts'

const VERB = `(?:${Object.keys(FALLBACKS).join('|')})`
/** An optional verb of a driver that is called with `?.`, tested, destructured or cast. */
const OWN_WAY = new RegExp(
  String.raw`[dD]river\??\.${VERB}\b(?!\()|\b${VERB}\b.*\} = .*[dD]river$|'${VERB}' in .*[dD]river|Required<(?:Pick<)?QueueDriver`,
)

/** The stores, and the wrappers of drivers, stand below `openDriver`. */
const BELOW = /^src\/sources\/|\/(?:whole-driver|faulty-backend|recording-backend)\.ts$/

const lines = codeIn('src')
  .filter((file) => !BELOW.test(file))
  .flatMap((file) =>
    readFileSync(join(ROOT, file), 'utf8')
      .split('\n')
      .filter((line) => !/^\s*(?:\/?\*|\/\/)/.test(line))
      .map((line) => ({ file: basename(file), line })),
  )
const filesWith = (pattern: RegExp) => lines.flatMap(({ file, line }) => (pattern.test(line) ? file : [])).sort()

it.each([
  'await driver.keyLimits?.(key)',
  'if (!queue.driver.findPauses) return',
  'const { cancelIfUnchanged } = queue.driver',
  "if ('book' in driver) return",
  '(driver as Required<QueueDriver>).read(ids)',
])('the search finds %s', (line) => {
  expect(line).toMatch(OWN_WAY)
})

it('the code above a driver calls each optional verb plainly', () => {
  expect(lines.filter(({ line }) => OWN_WAY.test(line))).toEqual([])
})

it('only a caller whose other work depends on a verb asks for it', () => {
  expect(filesWith(/\blacksVerb\(/)).toEqual([
    // A store that cannot copy has no mark of a copy.
    'copy-mark.ts',
    // A letter that cannot come back leaves with an ack.
    'forward.ts',
    // A worker opens no second driver to look for the mark of a copy.
    'open-queue.ts',
    // A map parks no input whose delay it could not end.
    'parking.ts',
    // A worker reads no settings for its buffered messages.
    'recheck.ts',
    // An unknown list of paused keys is not an empty one.
    'resume.ts',
    // A limit does not poll for the end of a cooldown.
    'resumes.ts',
    // A stop with nothing to tell the store ends in the tick of its cancel.
    'stopping.ts',
    // A letter comes back as a new message.
    'way-back.ts',
  ])
})

it('only isBroker asks whether a source is a broker', () => {
  expect(filesWith(/\blongPolls\b(?!\??:)|[=!]== 'broker'/)).toEqual(['features.ts'])
})
