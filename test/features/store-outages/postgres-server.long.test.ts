import { POSTGRES } from '../../support/sources/postgres/operating/outage-store.js'
import { describeServerOutages } from './server.system.js'

describeServerOutages(POSTGRES)
