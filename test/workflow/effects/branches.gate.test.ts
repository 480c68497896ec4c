/** A branch that fails before the function awaits it. An unhandled rejection would fail these tests. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { inVirtualTime } from '../../support/workflow/world.ts'

const program = await bundled(new URL('../children/branches.ts', import.meta.url))

it.each(['throw', 'strict'])(
  'with --unhandled-rejections=%s, only the rejections of the application reach the process',
  async (mode) => {
    const { stdout } = await promisify(execFile)(process.execPath, [`--unhandled-rejections=${mode}`, program])
    expect(JSON.parse(stdout)).toEqual({
      results: ['StepError', 'RangeError'],
      uncaught: ['of the application'],
      isEmitPatched: false,
    })
  },
)

it('reports the error of a branch that the function never awaits, and no error that it catches late', () =>
  inVirtualTime(async ({ play, failures }) => {
    const { result } = await play(async (run) => {
      const branch = (name: string) => run.sleep(name, 1).then(() => Promise.reject(new Error(name)))
      const [late] = [branch('late'), branch('never'), run.waitFor('stopped').then(String)]
      await run.sleep('main', 100)
      return late.catch(String)
    })
    expect([result, failures.map(({ error }) => String(error))]).toEqual(['Error: late', ['Error: never']])
  }))
