import { expect, it } from 'vitest'
import { drawIncident } from './draw-incident.js'
import { judgeIncident } from './judge.js'

it('tells the truth about an outage of all tenants, beside some dead ones', async () => {
  expect(await judgeIncident(drawIncident(1))).toEqual([])
})
