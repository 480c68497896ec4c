import { describeServerOutages } from './server.system.js'
import { POSTGRES } from '../../sources/postgres/operating/outage-store.js'

describeServerOutages(POSTGRES)
