/** A store that cannot write at all, such as PostgreSQL on a full disk, counts as unavailable. */
import { BackendUnavailableError } from 'millrace'
import { expect, it } from 'vitest'
import { inVirtualTime, viewOf, wait } from '../../support/workflow/world.ts'

it('a callback does not run again if its result has to wait 15 s for the store', () =>
  inVirtualTime(async (world) => {
    let isFull = false
    const backend = viewOf(world.backend, (_, call) =>
      isFull ? Promise.reject(new BackendUnavailableError('no space left on device')) : call(),
    )
    const charge = () => {
      isFull = world.log.push('charge') === 1
      void wait(15_000).then(() => (isFull = false))
    }
    const order = world.flow((run) => run.do('charge', charge).then(() => run.do('mail', world.note('mail'))), {
      backend,
      onWarning() {},
    })
    await order.start(null, { id: 'r' })
    await wait(20_000)
    expect((await order.outcome('r')).state).toBe('done')
    expect(world.log).toEqual(['charge', 'mail'])
  }))
