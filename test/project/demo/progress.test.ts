import { drawReport, type FlowReport } from 'millrace'
import { describe, expect, it } from 'vitest'
import { REPORT_EVERY_MS, type Screen, showProgress } from '../../../demo/progress.ts'

function reportOf(perSecond: number, ms = REPORT_EVERY_MS): FlowReport {
  const shares = { working: 1, waiting: 0, heldUp: 0, limited: 0 }
  const step = { name: 'compress', kind: 'stage', lanes: 8, perSecond, ...shares } as const
  return {
    ms,
    steps: [step],
    details: [],
    eventLoop: 0,
    bottleneck: { kind: 'step', step, sentence: 'It is slow.', remedy: 'Add lanes.' },
  }
}

/** Five of twenty files were done before. */
function progressOn(screen: Omit<Screen, 'write'>) {
  const writes: string[] = []
  return { writes, ...showProgress({ ...screen, write: (text) => writes.push(text) }, { total: 20, left: 15 }) }
}

describe('the progress of the demo', () => {
  it('shows a bar at once on a terminal, and draws each picture over the last', () => {
    const { writes, step, show } = progressOn({ isTTY: true, columns: 80 })
    show(reportOf(1))
    for (let files = 0; files < 5; files += 1) step()
    show(reportOf(2))
    expect(writes).toEqual([
      '███████······················· 5 of 20\n',
      `\x1b[1F\x1b[J${drawReport(reportOf(1))}\n\n███████······················· 5 of 20\n`,
      `\x1b[6F\x1b[J${drawReport(reportOf(2))}\n\n███████████████··············· 10 of 20\n`,
    ])
  })

  it('also erases the rows that a narrow terminal has wrapped', () => {
    const { writes, show } = progressOn({ isTTY: true, columns: 40 })
    show(reportOf(1))
    show(reportOf(2))
    expect(writes.at(-1)).toContain('\x1b[8F')
  })

  it('keeps its picture if the last report covers only a moment', () => {
    const { writes, show } = progressOn({ isTTY: true })
    show(reportOf(1))
    show(reportOf(0, 3))
    expect(writes.at(-1)).toContain(drawReport(reportOf(1)))
  })

  it('gives a log the first picture, each tenth after it, and a line for each tenth of the files', () => {
    const { writes, step, show } = progressOn({})
    for (let files = 1; files <= 11; files += 1) {
      step()
      show(reportOf(files))
    }
    const pictures = writes.filter((text) => text.includes('compress')).map((text) => text.trim())
    expect(pictures).toEqual([drawReport(reportOf(1)), drawReport(reportOf(11))])
    expect(writes.join('').match(/\d+(?= of 20)/g)).toEqual(['6', '8', '10', '12', '14', '16'])
  })
})
