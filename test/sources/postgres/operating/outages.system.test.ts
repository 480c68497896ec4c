import { describeServerOutages } from '../../outages/server.system.js'
import { POSTGRES } from './outage-store.js'

describeServerOutages(POSTGRES)
