/** A server that crashes, restarts, freezes or ends its sessions, while consumers wait and work. */

import { describeServerOutages } from '../../outages/server.system.js'
import { POSTGRES } from './outage-store.js'

describeServerOutages(POSTGRES, [
  ['shuts down and starts again', 800, 2, (server) => server.shutDown().then(() => server.restart())],
  ['ends all sessions', 300, 10, (server) => server.endSessions()],
])
