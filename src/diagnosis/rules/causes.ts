/**
 * Links findings (diagnosed problems) that have the same root cause, so that the CLI and the dashboard can show them as
 * one banner. A finding that is only a symptom gets a `partOf` field, which contains the code of the finding that
 * describes the cause and its fix. `findings.ts` calls it last.
 */
import type { Finding, FindingCode } from '../../contract/monitoring/finding.ts'
import { findBlocker } from './blocker.ts'
import { type Facts, laneWaits } from './facts.ts'

const OF_BACKLOG: readonly FindingCode[] = ['no-consumer', 'falling-behind', 'catching-up']

export function withCauses(findings: readonly Finding[], facts: Facts): Finding[] {
  return findings.map((finding) => {
    const partOf = leadersOf(finding.code, facts).find((leader) => findings.some(({ code }) => code === leader))
    return partOf && partOf !== finding.code ? { ...finding, partOf } : finding
  })
}

/** Returns the codes of the findings that could be the cause of a finding with this `code`, in order of preference. */
function leadersOf(code: FindingCode, facts: Facts): readonly (FindingCode | undefined)[] {
  const { ready, delayed, limited } = facts.stats
  const blocker = findBlocker(facts)?.code
  const isLimited = 2 * limited > ready && laneWaits(facts).length === 0
  switch (code) {
    case 'falling-behind':
    case 'catching-up':
      return [blocker]
    case 'limited':
      return isLimited ? [blocker, 'falling-behind', 'catching-up', ready > delayed ? 'nearly-full' : undefined] : []
    case 'nearly-full':
      if (ready > delayed) return [blocker, ...OF_BACKLOG]
      return blocker === 'failing' || facts.isFullOfRetries ? ['failing'] : []
    default:
      return []
  }
}
