/**
 * Marks the findings that describe one trouble. The finding with the remedy leads, and the others name it in `partOf`.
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

/** The codes that can lead a finding, the best first. */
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
