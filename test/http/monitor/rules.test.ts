import { expect, it } from 'vitest'
import { metricsOf } from '../../../src/http/dashboard/monitor/metrics.ts'
import { ALERTS, namesIn, SCALING, SUCCESS, textOf } from '../../support/http/monitor/prometheus-files.ts'
import { watchMemory } from '../../support/http/monitor/rig.ts'

it('uses only the names, labels and codes that the server has', async () => {
  const { make, monitor } = watchMemory()
  await make('q')
  const { text } = await metricsOf(monitor)
  const rules = textOf(ALERTS) + textOf(SCALING) + textOf(SUCCESS)
  const served = namesIn(text, /(?<=^# TYPE )\w+/gm)
  // The workers count the attempts.
  expect(namesIn(rules, /(?<![:\w])millrace_\w+/g)).toEqual(['millrace_attempts_total', ...served])
  for (const label of ['state="ready"', 'state="claimed"', 'outcome="acked"', 'outcome="forwarded"'])
    expect(text).toContain(label)
  const codes = namesIn(textOf('src/contract/monitoring/finding.ts'), /(?<=^ {2}\| ')[a-z-]+/gm)
  expect(
    [...namesIn(rules, /(?<=code=")[^"]+/g), 'catching-up', 'limited', 'may-evict', 'not-durable', 'unchecked'].sort(),
  ).toEqual(codes)
  const recorded = namesIn(textOf(SCALING), /(?<=record: )\S+/g)
  expect(recorded).toContain(/query: ([\w:]+)/.exec(textOf('prometheus/keda.yml'))?.[1])
})
