import { expect, it } from 'vitest'
import { metricsOf } from '../../../src/http/dashboard/monitor/metrics.js'
import { ALERTS, namesIn, SCALING, textOf } from './prometheus-files.js'
import { watchMemory } from './rig.js'

it('uses only the names, labels and codes that the server has', async () => {
  const { make, monitor } = watchMemory()
  await make('q')
  const { text } = await metricsOf(monitor)
  const rules = textOf(ALERTS) + textOf(SCALING)
  const served = namesIn(text, /(?<=^# TYPE )\w+/gm)
  expect(namesIn(rules, /(?<![:\w])millrace_\w+/g)).toEqual(served)
  for (const label of ['state="ready"', 'state="claimed"', 'outcome="acked"', 'outcome="forwarded"'])
    expect(text).toContain(label)
  const codes = namesIn(textOf('src/contract/finding.ts'), /(?<=^ {2}\| ')[a-z-]+/gm)
  expect([...namesIn(rules, /(?<=code=")[^"]+/g), 'catching-up', 'limited'].sort()).toEqual(codes)
  const recorded = namesIn(textOf(SCALING), /(?<=record: )\S+/g)
  expect(recorded).toContain(/query: ([\w:]+)/.exec(textOf('prometheus/keda.yml'))?.[1])
})
