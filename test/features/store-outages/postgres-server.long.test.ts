import { POSTGRES } from '../../support/sources/postgres/operating/outage-store.ts'
import { describeServerOutages } from './server.real-time.ts'

describeServerOutages(POSTGRES)
