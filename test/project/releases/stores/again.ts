/** The runs that a release has stored in `live/children/fill-again.js` get the right input, value and steps under today's code. */
import * as library from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { WITH_PREVIOUS_TAG } from '../../../support/releases/versions.ts'
import { openDesk } from '../live/children/fill-again.js'
import { reach } from '../live/children/fill-shop.js'

const done = (result: unknown) => ({ state: 'done', result })

export function testAgain(written: Written, kind: Kind, release: string): void {
  async function open() {
    const desk = openDesk(library, (await written(`${release}-again`, kind)).backend(), 'new', 600_000)
    onTestFinished(desk.work())
    return desk
  }

  it('a value and a cancel count for the start before them, and a start keeps its longest delay', async () => {
    const { cases } = await open()
    for (const id of ['value-for-second', 'value-for-first']) await cases.send(id, 'go')
    expect(await cases.outcome('value-for-second')).toEqual(done(['second', 'old value']))
    await reach(cases, 'value-for-first', 'vote')
    await cases.send('value-for-first', 'vote', 'new value')
    expect(await cases.outcome('value-for-first')).toEqual(done(['second', 'new value']))
    expect(await cases.outcome('second-cancelled')).toMatchObject({ state: 'cancelled' })
    expect(await cases.outcome('third-start')).toEqual(done(['third', 'old value']))
    expect(await cases.outcome('longest-delay')).toEqual(done('first'))
  })

  if (WITH_PREVIOUS_TAG.includes(release))
    it('a second start recognises the repeat of a post that came before it began', async () => {
      const { cases } = await open()
      expect(await cases.post('early-post', 'vote', 'old value', { id: 'ballot' })).toBe('duplicate')
      await cases.post('early-post', 'vote', 'new value')
      await cases.send('early-post', 'second')
      expect(await cases.outcome('early-post')).toEqual(done(['old value', 'new value']))
    })

  it('the next wait gets a late value only if the first wait has kept it', async () => {
    const { cases } = await open()
    for (const id of ['late-refused', 'late-kept']) await cases.send(id, 'go')
    expect(await cases.outcome('late-kept')).toEqual(done('late'))
    await reach(cases, 'late-refused', 'approval#2')
    await cases.send('late-refused', 'approval', 'in time')
    expect(await cases.outcome('late-refused')).toEqual(done('in time'))
  })

  it('a retry repeats the steps that it names once, and a job goes on at its cursor', async () => {
    const { cases, imports } = await open()
    await reach(cases, 'pending-repeat', 'go')
    for (const id of ['repeated', 'pending-repeat']) await cases.send(id, 'go')
    expect(await cases.outcome('repeated')).toEqual(done(['old', 'old']))
    expect(await cases.outcome('pending-repeat')).toEqual(done(['new', 'new']))

    expect(await cases.retry('cursor')).toBe('retrying')
    const job = await imports.receive()
    await job.ack(job.cursor)
    expect(await cases.outcome('cursor')).toEqual(done(500))
  })
}
