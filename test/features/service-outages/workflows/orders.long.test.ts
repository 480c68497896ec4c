import { it } from 'vitest'
import { expectOrdersToOutlast } from './orders.system.js'

it('60 orders outlast a short outage, a deploy and a kill, on each store', () => expectOrdersToOutlast(0))
