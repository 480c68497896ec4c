/** The URLs of the page reach the queue, the workflow and the schedules that they name. */
import { Schedules, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { urlOf } from '../../src/page/text/address.ts'
import { operatorOf, storeOf } from '../support/http/routes/operator.ts'
import { queueOn } from '../support/queues.ts'

it.each(['.', '..', '...', ',..', '%2E%2E', '../..'])('reaches all that has the name %s', async (name) => {
  const backend = storeOf('memory')
  const queue = queueOn(backend, {}, name)
  await using schedules = new Schedules(name, { backend })
  await using workflow = new Workflow(name, { backend })
  await schedules.set(name, queue, 'a', { cron: '@yearly' })
  await workflow.start(0, { id: name })
  const authorized: unknown[] = []
  const { ask } = operatorOf(backend, {
    authorize: (access) => authorized.push(access.queue ?? access.workflow ?? access.schedules) > 0,
  })

  const { id } = await ask(`/${urlOf(['schedules', name, 'run-now'])}`, { name })
  expect(await ask(`/${urlOf(['queues', name, 'message'], { id })}`)).toMatchObject({ message: { id } })
  expect(await ask(`/${urlOf(['workflows', name, 'run'], { id: name })}`)).toMatchObject({ status: { id: name } })
  expect(authorized).toEqual([name, name, name])
})
