/**
 * Holds the doc comments of the operators to real runs, and their index to the doc comments.
 *
 *   scenes.ts     the functions that each diagram calls
 *   play.ts       runs a diagram, and draws it again
 *   comments.ts   reads the doc comments, and writes the index
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parseDiagram } from '../../../../site/diagram.ts'
import { ROOT } from '../../../../site/page.ts'
import { blocksOf } from '../../../support/examples/document-code.ts'
import { entriesOf, OPERATORS, updateIndex } from './comments.ts'
import { play } from './play.ts'
import { GROUPS } from './scenes.ts'

const INDEX = join(ROOT, 'docs/manual/operators.md')
const SCENES = Object.assign({}, ...Object.values(GROUPS))

it('has a scene for each exported operator', () => {
  expect(Object.keys(SCENES).sort()).toEqual(OPERATORS.toSorted())
})

it.each(OPERATORS)('%s runs as its diagram shows', async (name) => {
  for (const { diagram } of entriesOf(name)) {
    expect(diagram).toContain(`${name}(`)
    expect(await play(parseDiagram(diagram), SCENES[name])).toBe(diagram)
  }
})

it("the README's stop runs as its diagram shows", async () => {
  const diagram = blocksOf(readFileSync(join(ROOT, 'README.md'), 'utf8'), 'text')[0].trimEnd()
  const drawn = await play(parseDiagram(diagram), { names: (run) => ({ ship: run.work('ship', 5) }) })
  expect(drawn.trimEnd()).toBe(diagram)
})

it.each([
  ['without', 0, {}],
  ['with', 1, { ageing: { stepMs: 1 } }],
])('priorities %s ageing run as the introduction of the index shows', async (_, block, options) => {
  const diagram = blocksOf(readFileSync(INDEX, 'utf8'), 'text')[block].trimEnd()
  const messages = { x: { payload: 'x', priority: 3 } }
  const drawn = await play(parseDiagram(diagram), {
    messages,
    options,
    names: (run) => ({ send: run.work('send', 3) }),
  })
  expect(drawn).toBe(diagram)
})

it('lists each operator in the index as its doc comment describes it (--update writes the index)', async () => {
  await expect(updateIndex(readFileSync(INDEX, 'utf8'))).toMatchFileSnapshot(INDEX)
})
