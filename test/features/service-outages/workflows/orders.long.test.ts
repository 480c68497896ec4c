import { it } from 'vitest'
import { expectOrdersToOutlast } from './orders.real-time.ts'

it('60 orders outlast a short outage, a deploy and a kill, on each store', () => expectOrdersToOutlast(0))
