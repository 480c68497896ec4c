import { POSTGRES } from '../../support/sources/postgres/operating/outage-store.js'
import { describeServerOutages } from './server.real-time.js'

describeServerOutages(POSTGRES)
