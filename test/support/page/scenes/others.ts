/** The scenes of the history, of workflows and of schedules, which etcd lacks. */
import { type Backend, RetryAfter } from 'millrace'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { workOn } from '../../diagnosis/shop.ts'
import { until } from '../../wait.ts'
import { type Ask, fail, HOUR_MS, hang, MESSAGE, queueOf, type Scene, worker } from './scene.ts'

/** Each run fails at each try. */
async function failedRuns(backend: Backend, ids: string) {
  let calls = 0
  const charge = () => {
    calls += 1
    return fail()
  }
  const order = workOn(new Workflow('order', { backend }), (run) => run.do('charge', charge, { maxDeliveries: 1 }))
  for (const id of ids) await order.start(null, { id }).then(() => order.outcome(id))
  return async () => {
    const outcomes = await Promise.all([...ids].map((id) => order.outcome(id, { timeoutMs: 0 })))
    return outcomes.every(({ state }) => state === 'failed') ? calls : 'busy'
  }
}

/** The run waits for a value again and again. Resolves to a function that returns the values that it has got or still holds. */
async function loopingRun(backend: Backend, wait: (run) => Promise<unknown>) {
  const order = workOn(new Workflow('order', { backend, onWarning() {} }), async (run) => {
    for (;;) await wait(run)
  })
  await order.start(null, { id: 'a' })
  await until('the run waits', async () => (await order.status('a'))?.steps.length === 1)
  return async () => {
    const { steps = [], unusedValues = [] } = (await order.status('a')) ?? {}
    if (steps.at(-1)?.isOver || steps.at(-1)?.isValuePending) return 'busy'
    return [...steps.slice(0, -1).map(({ receivedName, valueName }) => receivedName ?? valueName), ...unusedValues]
  }
}

const RUN = 'workflows/order/runs/a'
const runOf = (ask: Ask) => ask('/workflows/order/run?id=a')

function answerOf(name: string) {
  return async (ask: Ask) => {
    const { verb, step, instance } = (await runOf(ask)).advice.remedy.action
    return [`/workflows/order/${verb}`, { id: 'a', instance, step, name, value: null }] as const
  }
}

async function stepOnQueue(backend: Backend, handler, claimed: number, buttons: readonly string[]): Promise<Scene> {
  const queue = new Task('pay', { backend, onWarning() {} })
  const { starts, reach } = worker(queue, handler, claimed)
  const order = workOn(new Workflow('order', { backend }), (run) => run.map('charge', queue, [1, 2]))
  await order.start(null, { id: 'a' })
  await reach(2)
  const request = async (ask: Ask) =>
    ['/workflows/order/retry-step', { id: 'a', step: 'charge', expect: (await runOf(ask)).waits[0].seen }] as const
  return { view: RUN, buttons, request, effect: starts, once: 4 }
}

export const OTHER_SCENES: Record<string, (backend: Backend) => Promise<Scene>> = {
  async '"Run again"'(backend) {
    const queue = queueOf(backend, { history: {} })
    await queue.enqueue(1, { id: 'a' })
    const { starts, reach } = worker(queue, () => {})
    await reach(1)
    const request = async () => ['/queues/pay/rerun', { id: 'a', number: 1, once: true }] as const
    return { view: MESSAGE, buttons: ['Run again', 'Enqueue a copy'], request, effect: starts, once: 2 }
  },

  async '"Run now" of a schedule'(backend) {
    const queue = queueOf(backend)
    await new Schedules('shop', { backend }).set('sales', queue, 1, { cron: '0 0 29 2 *' })
    const request = async () => ['/schedules/shop/run-now', { name: 'sales', after: 0 }] as const
    return { view: 'schedules', buttons: ['Run now'], request, effect: worker(queue, () => {}).starts, once: 1 }
  },

  async '"Retry run"'(backend) {
    const request = async (ask: Ask) =>
      ['/workflows/order/retry-run', { id: 'a', endedUntil: (await runOf(ask)).status.endedAt }] as const
    return { view: RUN, buttons: ['Retry run', 'Retry run'], request, effect: await failedRuns(backend, 'a'), once: 2 }
  },

  async '"Delete run"'(backend) {
    const order = workOn(new Workflow('order', { backend }), (run) => run.do('charge', fail, { maxDeliveries: 1 }))
    const refill = () => order.start(null, { id: 'a' }).then(() => order.outcome('a'))
    await refill()
    const request = async (ask: Ask) =>
      ['/workflows/order/delete-run', { id: 'a', endedUntil: (await runOf(ask)).status.endedAt }] as const
    const effect = async () => (await order.status('a'))?.state ?? 'gone'
    return { view: RUN, buttons: ['Delete run', 'Delete run'], request, effect, once: 'gone', refill, spared: 'failed' }
  },

  async '"Retry" of a group of runs'(backend) {
    return {
      view: 'workflows/order',
      buttons: ['Retry', 'Retry 3 runs'],
      async request(ask) {
        const [{ error, lastFailedAt }] = (await ask('/workflows/order/failed-groups')).groups
        return ['/workflows/order/retry-runs', { error, endedUntil: lastFailedAt }]
      },
      effect: await failedRuns(backend, 'abc'),
      once: 6,
    }
  },

  '"Retry step" of messages that wait': (backend) => stepOnQueue(backend, fail, 0, ['Retry step']),

  '"Retry step" of messages that hang': (backend) =>
    stepOnQueue(backend, hang, 2, ['Retry step', 'Abort and run again']),

  async '"Retry now" of a closure'(backend) {
    let calls = 0
    const refuse = () => {
      calls += 1
      throw new RetryAfter(HOUR_MS)
    }
    const order = workOn(new Workflow('order', { backend, onWarning() {} }), (run) => run.do('charge', refuse))
    await order.start(null, { id: 'a' })
    const effect = async () => (((await order.status('a'))?.steps[0]?.dueAt ?? 0) > Date.now() ? calls : 'busy')
    await until('the closure waits', async () => (await effect()) === 1)
    const request = async (ask: Ask) => {
      const expect = { state: 'delayed', at: (await runOf(ask)).advice.remedy.action.dueAt }
      return ['/workflows/order/retry-step', { id: 'a', step: 'charge', expect }] as const
    }
    return { view: RUN, buttons: ['Retry now'], request, effect, once: 2 }
  },

  async '"Send value" for run.waitFor'(backend) {
    const effect = await loopingRun(backend, (run) => run.waitFor('go'))
    return { view: RUN, buttons: ['Send value', 'Send value'], request: answerOf('go'), effect, once: ['go'] }
  },

  async '"Send value" for one name of run.receive'(backend) {
    const effect = await loopingRun(backend, (run) => run.receive(['approve', 'reject']))
    const buttons = ['Send value', ['reject'], 'Send “reject”'] as const
    return { view: RUN, buttons, request: answerOf('reject'), effect, once: ['reject'] }
  },

  async '"Send value" for a run that then restarts'(backend) {
    const order = workOn(new Workflow<number>('order', { backend }), (run, round) =>
      run.waitFor('go').then(() => run.restart(round + 1)),
    )
    await order.start(0, { id: 'a' })
    const effect = async () => {
      const { input, steps } = await order.status('a')
      return steps.length === 1 && !steps[0].isOver && !steps[0].isValuePending ? input : 'busy'
    }
    await until('the run waits', async () => (await effect()) === 0)
    return { view: RUN, buttons: ['Send value', 'Send value'], request: answerOf('go'), effect, once: 1 }
  },

  async '"Cancel run"'(backend) {
    let refunds = 0
    const order = workOn(new Workflow('order', { backend }), async (run) => {
      run.undo('refund', () => void refunds++)
      await run.waitFor('go')
    })
    const refill = async () => {
      await order.start(null, { id: 'a', ifExists: 'again' })
      await until('the run waits', async () => (await order.status('a'))?.steps.length === 1)
    }
    await refill()
    return {
      view: RUN,
      buttons: ['Cancel run', 'Cancel run'],
      request: async (ask) => [
        '/workflows/order/cancel-run',
        { id: 'a', once: true, instance: (await runOf(ask)).status.instance },
      ],
      async effect() {
        const { state, isCancelPending } = await order.status('a')
        return [isCancelPending ? 'busy' : state, refunds]
      },
      once: ['cancelled', 1],
      refill,
      spared: ['running', 1],
    }
  },
}
