import { drawReport, type FlowReport } from 'millrace'
import { describe, expect, it } from 'vitest'
import { type Counts, drawCounts, REPORT_EVERY_MS, type Screen, showProgress } from '../../../demo/progress.ts'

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

const countsAt = (done: number): Counts => ({ ready: 17 - done, claimed: 3, done, dead: 0, total: 20 })

/** Five of twenty files were done before. */
function progressOn(screen: Omit<Screen, 'write'>) {
  const writes: string[] = []
  return { writes, ...showProgress({ ...screen, write: (text) => writes.push(text) }, countsAt(5)) }
}

describe('the progress of the demo', () => {
  it('draws the shares of ready and done files, and one mark for each claimed file', () => {
    expect(drawCounts(countsAt(5)).split('\n')).toEqual([
      'ready    ██████████████████············ 12',
      'claimed  ■■■··························· 3',
      'done     ████████······················ 5 of 20',
    ])
  })

  it('keeps the width of the row if more files are claimed than it has marks', () => {
    expect(drawCounts({ ready: 0, claimed: 40, done: 0, dead: 0, total: 40 })).toContain(`  ${'■'.repeat(30)} 40`)
  })

  it('shows the counts at once on a terminal, and draws each picture over the last', () => {
    const { writes, update, show } = progressOn({ isTTY: true, columns: 80 })
    show(reportOf(1))
    update(countsAt(10))
    expect(writes).toEqual([
      `${drawCounts(countsAt(5))}\n`,
      `\x1b[3F\x1b[J${drawReport(reportOf(1))}\n\n${drawCounts(countsAt(5))}\n`,
      `\x1b[8F\x1b[J${drawReport(reportOf(1))}\n\n${drawCounts(countsAt(10))}\n`,
    ])
  })

  it('also erases the rows that a narrow terminal has wrapped', () => {
    const { writes, show } = progressOn({ isTTY: true, columns: 40 })
    show(reportOf(1))
    show(reportOf(2))
    expect(writes.at(-1)).toContain('\x1b[13F')
  })

  it('keeps its picture if the last report covers only a moment', () => {
    const { writes, show } = progressOn({ isTTY: true })
    show(reportOf(1))
    show(reportOf(0, 3))
    expect(writes.at(-1)).toContain(drawReport(reportOf(1)))
  })

  it('gives a log the first picture, each tenth after it, and the counts at each tenth of the files', () => {
    const { writes, update, show } = progressOn({})
    for (let files = 1; files <= 11; files += 1) {
      update(countsAt(5 + files))
      show(reportOf(files))
    }
    const pictures = writes.filter((text) => text.includes('compress')).map((text) => text.trim())
    expect(pictures).toEqual([drawReport(reportOf(1)), drawReport(reportOf(11))])
    expect(writes.join('').match(/\d+(?= of 20)/g)).toEqual(['6', '8', '10', '12', '14', '16'])
  })
})
