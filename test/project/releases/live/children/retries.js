/** A user's workflows with a retry and a late value, on any release from 55cebfad on. Stored runs replay them, so never change one. */

export const ALL_ROWS = ['a shipped', 'b failed', 'b shipped', 'c shipped']

/** Ships three parcels. The second fails once, and the run then waits before the third. */
export function shipping(rows, options) {
  return async (run) => {
    for (const parcel of 'abc') {
      let status = 'failed'
      if (parcel === 'c') await run.waitFor('go')
      try {
        const ship = () => (parcel === 'b' && !rows.includes('b failed') ? JSON.parse('{') : null)
        await run.do('ship', ship, { maxDeliveries: 1 })
        status = 'shipped'
      } finally {
        await run.do('record', () => rows.push(`${parcel} ${status}`), options)
      }
    }
  }
}

/** The first approval times out. Returns the answer for the second invoice. */
export function billing(options) {
  return async (run) => {
    await run.waitFor('approval', { timeoutMs: 0, ...options }).catch(() => {})
    await run.waitFor('go')
    return run.waitFor('approval', options)
  }
}
