import { expect, it } from 'vitest'
import { Original } from '../../../src/engine/work/originals.js'
import { upTo } from '../../support/pipelines.js'

it('the record of a row covers only the start of a long chain of objects that rows may share', () => {
  const chain = upTo(500).reduce((next) => ({ next }), {})
  expect(new Original({ chain }, false).size).toBeLessThan(110)
})
