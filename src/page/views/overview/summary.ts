/** Builds the one-sentence summary below the overview's heading, such as "2 of 5 queues need attention." */
import type { Overview } from '../../../http/dashboard/answers.ts'
import { count, counted } from '../../text/format.ts'
import type { AnyFinding } from '../../text/labels.ts'
import { needsAttention, troubledWorkflows } from './order.ts'

const LIST = new Intl.ListFormat('en-GB')

export interface ScheduleCounts {
  readonly all: number
  readonly troubled: number
  /** `true` if the store has more schedules than were listed. */
  readonly isCut?: boolean | undefined
}

/** Returns the summary. `schedules` is `undefined` until the schedules have been loaded. */
export function summaryOf(
  { findings, queues, workflows }: Pick<Overview, 'findings' | 'queues' | 'workflows'>,
  schedules: ScheduleCounts | undefined,
): string {
  if (findings.some(({ code }) => code === 'nearly-full')) return 'The store is nearly full.'
  const kinds = [
    {
      noun: 'queue',
      all: queues.length,
      troubled: queues.filter((queue) => 'error' in queue || queue.findings.some(needsAttention)).length,
    },
    { noun: 'workflow', all: workflows.length, troubled: troubledWorkflows(workflows).length },
    { noun: 'schedule', all: 0, troubled: 0, ...schedules },
  ].filter(({ all }) => all > 0)

  const troubles = kinds.filter(({ troubled }) => troubled > 0)
  if (troubles.length > 0) {
    const parts = troubles.map(({ noun, all, troubled }) =>
      troubled < all ? `${count(troubled)} of ${counted(all, noun)}` : counted(all, noun),
    )
    const isOne = troubles.length === 1 && troubles[0]?.troubled === 1
    return `${LIST.format(parts)} ${isOne ? 'needs' : 'need'} attention.`
  }
  if (findings.some(needsAttention)) return 'The store needs attention.'
  if (kinds.length === 0) return schedules ? 'The store is reachable, and empty.' : 'Reading the store…'
  const everything = LIST.format(kinds.map(({ noun, all }) => counted(all, noun)))
  const isChecked = schedules && queues.every((queue) => 'error' in queue || queue.isDiagnosed)
  if (!isChecked) return `Checking ${everything}…`
  const all = [{ findings }, ...queues, ...workflows].flatMap((each): readonly AnyFinding[] =>
    'findings' in each ? each.findings : [],
  )
  const isWhole = !schedules.isCut && all.every(({ code }) => code !== 'unchecked')
  return `${everything}, and nothing is wrong${isWhole ? '' : ' in the part that was read'}.`
}
