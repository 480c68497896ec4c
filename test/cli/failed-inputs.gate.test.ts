import { NonRetryableError, Task, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { millrace, openStore } from '../support/cli/in-process.ts'
import { workOn } from '../support/diagnosis/shop.ts'

const ROWS = ['ada', '', 'b\u001bob 1', 'cy', 'bob 2']

/** The run `r` sends its rows, reports, and throws if rows have failed. The test itself handles the rows. */
async function failedImport() {
  const { url, backend } = await openStore()
  const save = new Task<string, null>('save', { backend })
  const reports: number[] = []
  const imports = workOn(new Workflow('imports', { backend }), async (run) => {
    const failed = (await run.mapSettled('rows', save, ROWS)).filter(({ state }) => state !== 'done').length
    await run.do('report', () => reports.push(failed))
    if (failed > 0) throw new Error('some rows have failed')
  })
  await imports.start(null, { id: 'r' })
  for (const [index, row] of ROWS.entries()) {
    const delivery = await save.receive()
    const error = row === '' ? 'no name' : row.includes('ob') && `no address in row ${index}`
    await (error ? delivery.deadLetter(new NonRetryableError(error)) : delivery.ack())
  }
  await imports.outcome('r')
  async function saveThree(): Promise<string> {
    for (let left = 3; left > 0; left -= 1) await (await save.receive()).ack()
    return (await imports.outcome('r')).state
  }
  const onRun = (verb: string, ...flags: string[]) => millrace(verb, url, 'imports', 'r', ...flags)
  return { imports, reports, saveThree, onRun }
}

it('failed-inputs groups the inputs by error, and pages through them', async () => {
  const { onRun } = await failedImport()
  const { out } = await onRun('failed-inputs', 'rows', '--limit', '2')
  expect(out).toMatch(/^INPUTS +FIRST INDEX +ERROR\n +2 +2 .*no address in row #\n +1 +1 .*no name\n\n/)
  expect(out).toMatch(/\n +1 +"" .*no name\n +2 +"b\\u001bob 1" .*row 2\n\n.*add --from 4\.\n$/)
  const next = await onRun('failed-inputs', 'rows', '--from', '4')
  expect(next.out).toMatch(/^INDEX +VALUE +ERROR\n +4 +"bob 2" .*row 4\n$/)
  const { inputs } = JSON.parse((await onRun('failed-inputs', 'rows', '--json')).out)
  expect(inputs).toMatchObject([1, 2, 4].map((index) => ({ index, input: ROWS[index] })))
  expect(await onRun('failed-inputs', 'typo')).toMatchObject({ code: 1, out: '' })
})

it('why prints the commands that list and retry the failed inputs', async () => {
  const { onRun } = await failedImport()
  const { out } = await onRun('why')
  expect(out).toContain('some of their inputs have failed: "rows"\n')
  expect(out).toMatch(/npx millrace failed-inputs .+ imports r rows\n/)
  expect(out).toMatch(/retry the failed inputs of step "rows": npx millrace retry .+ r --step rows\n.*--no-repeat/)
})

it('a plain retry says that it leaves the failed inputs alone, and retry --step needs a choice about later steps', async () => {
  const { imports, onRun } = await failedImport()
  expect(await onRun('retry')).toMatchObject({
    code: 0,
    out: expect.stringContaining('failed inputs do not run again'),
  })
  await imports.outcome('r')
  expect(await onRun('retry', '--step', 'rows')).toMatchObject({
    code: 1,
    err: expect.stringMatching(/"report".*--no-repeat/),
  })
})

it.each([
  [
    ['--repeat', 'report'],
    [3, 0],
  ],
  [['--no-repeat'], [3]],
])('retry --step with %j runs the failed inputs again', async (flags, expected) => {
  const { onRun, saveThree, reports } = await failedImport()
  expect(await onRun('retry', '--step', 'rows', ...flags)).toMatchObject({ code: 0 })
  expect(await saveThree()).toBe('done')
  expect(reports).toEqual(expected)
})
