/**
 * Joins the findings of one cause into one banner, for the command and the dashboard. Programs and metrics get each finding, because
 * an alert may wait for any code. The dashboard's page uses this file, so it imports only types.
 */
import type { Finding } from '../contract/monitoring/finding.ts'

type Shown = Pick<Finding, 'severity' | 'sentence' | 'partOf'> & { readonly code: string }

/** `notes` has the sentences of the other findings. */
export type Banner<F> = F & { readonly notes: readonly string[] }

/** `findings` come gravest first. A banner has the place and the severity of its gravest finding. */
export function bannersOf<F extends Shown>(findings: readonly F[]): Banner<F>[] {
  const banners = new Map<F, Banner<F>>()
  for (const finding of findings) {
    const main = findings.find(({ code }) => code === finding.partOf) ?? finding
    const banner = banners.get(main) ?? { ...main, severity: finding.severity, notes: [] }
    banners.set(main, finding === main ? banner : { ...banner, notes: [...banner.notes, finding.sentence] })
  }
  return [...banners.values()]
}
