/** The scenes that each store can play. */
import { type Backend, deadLetter, mergeMap, Queue, run } from 'millrace'
import { until } from '../../wait.ts'
import { type Ask, fail, HOUR_MS, hang, MESSAGE, queueOf, type Scene, untilEnd, worker } from './scene.ts'

const messageOf = async (ask: Ask, queue = 'pay', id = 'a') => (await ask(`/queues/${queue}/message?id=${id}`)).message

function retryOf(state: string, instant: string) {
  return async (ask: Ask) =>
    ['/queues/pay/retry', { id: 'a', expect: { state, at: (await messageOf(ask))[instant] } }] as const
}

function bulk(route: string, selection: object) {
  return async (ask: Ask) => {
    const { lastDeadAt } = await ask('/queues/pay/count-dead', selection)
    return [`/queues/pay/${route}`, { ...selection, diedUntil: lastDeadAt }] as const
  }
}

async function deadLetters(backend: Backend, ids: string) {
  const queue = queueOf(backend, { maxDeliveries: 1 })
  const { starts } = worker(queue, fail)
  const dead = async () => (await queue.stats()).dead
  const refill = async () => {
    await queue.enqueueAll([...ids].map((id) => ({ id, payload: 1 })))
    await until('the letters have died', async () => (await dead()) === ids.length)
  }
  await refill()
  return { starts, dead, refill }
}

async function routedLetters(backend: Backend, ids: string) {
  const [queue, refused] = [queueOf(backend), new Queue('refused', { backend })]
  let calls = 0
  const handler = () => {
    calls += 1
    return fail()
  }
  const steps = [deadLetter({ to: refused, when: () => true }), mergeMap(handler, 1)] as const
  untilEnd((signal) => run(queue.source().pipe(...steps), { signal, onFailure() {} }))
  const held = async () => (await refused.stats()).ready
  const refill = async () => {
    await queue.enqueueAll([...ids].map((id) => ({ id, payload: 1, ifExists: 'again' })))
    await until('the letters have moved', async () => (await held()) === ids.length)
  }
  await refill()
  return { starts: async () => ((await held()) === ids.length ? calls : 'busy'), held, refill }
}

/** Three messages wait for a retry after one start each. */
async function waitingRetries(backend: Backend) {
  const queue = queueOf(backend)
  const { starts } = worker(queue, fail)
  const delayed = async () => (await queue.stats()).delayed
  const refill = async () => {
    await queue.enqueueAll([...'abc'].map((id) => ({ id, payload: 1, ifExists: 'keepOpen' })))
    await until('the messages have failed', async () => (await delayed()) === 3)
  }
  await refill()
  const requestOf = (route: string) => async (ask: Ask) =>
    [`/queues/pay/${route}`, await ask('/queues/pay/retries')] as const
  return { view: 'queues/pay?state=retries', starts, delayed, refill, requestOf }
}

export const QUEUE_SCENES: Record<string, (backend: Backend) => Promise<Scene>> = {
  async '"Run now" of a message that then runs'(backend) {
    const queue = queueOf(backend)
    await queue.enqueue(1, { id: 'a', delayMs: HOUR_MS })
    const { starts } = worker(queue, hang, 1)
    return { view: MESSAGE, buttons: ['Run now'], request: retryOf('delayed', 'dueAt'), effect: starts, once: 1 }
  },

  async '"Run now" of a retry that fails again'(backend) {
    const queue = queueOf(backend)
    await queue.enqueue(1, { id: 'a' })
    const { starts, reach } = worker(queue, fail)
    await reach(1)
    return { view: MESSAGE, buttons: ['Run now'], request: retryOf('delayed', 'dueAt'), effect: starts, once: 2 }
  },

  async '"Run now" of a group of retries'(backend) {
    const { view, starts, requestOf } = await waitingRetries(backend)
    return {
      view,
      within: 'Messages',
      buttons: ['Run now', 'Run 3 messages now'],
      request: requestOf('run-retries'),
      effect: starts,
      once: 6,
    }
  },

  async '"Give up"'(backend) {
    const { view, delayed, refill, requestOf } = await waitingRetries(backend)
    const [buttons, request] = [['Give up', 'Give up 3 messages'], requestOf('give-up-retries')]
    return { view, buttons, request, effect: delayed, once: 0, refill, spared: 3 }
  },

  async '"Retry" of a message that hangs'(backend) {
    const queue = queueOf(backend)
    await queue.enqueue(1, { id: 'a' })
    const { starts, reach } = worker(queue, hang, 1)
    await reach(1)
    const buttons = ['Retry', 'Abort and run again']
    return { view: MESSAGE, buttons, request: retryOf('claimed', 'claimedAt'), effect: starts, once: 2 }
  },

  async '"Requeue" of a dead letter'(backend) {
    const { starts } = await deadLetters(backend, 'a')
    return { view: MESSAGE, buttons: ['Requeue'], request: retryOf('dead', 'deadAt'), effect: starts, once: 2 }
  },

  async '"Edit payload"'(backend) {
    const { starts } = await deadLetters(backend, 'a')
    return {
      view: MESSAGE,
      buttons: ['Edit payload', ['Payload, as JSON', '2'], 'Save and requeue'],
      request: async (ask) => [
        '/queues/pay/requeue-dead',
        { ids: ['a'], payload: 2, diedUntil: (await messageOf(ask)).deadAt },
      ],
      effect: starts,
      once: 2,
    }
  },

  async '"Requeue all"'(backend) {
    const { starts } = await deadLetters(backend, 'abc')
    const buttons = ['Requeue all', 'Requeue 3 dead letters']
    return { view: 'queues/pay/dead', buttons, request: bulk('requeue-dead', { all: true }), effect: starts, once: 6 }
  },

  async '"Purge" of a dead letter'(backend) {
    const { dead, refill } = await deadLetters(backend, 'a')
    const request = bulk('purge-dead', { ids: ['a'] })
    return { view: MESSAGE, buttons: ['Purge', 'Purge dead letter'], request, effect: dead, once: 0, refill, spared: 1 }
  },

  async '"Purge all"'(backend) {
    const { dead, refill } = await deadLetters(backend, 'abc')
    const [buttons, request] = [['Purge all', 'Purge 3 dead letters'], bulk('purge-dead', { all: true })]
    return { view: 'queues/pay/dead', buttons, request, effect: dead, once: 0, refill, spared: 3 }
  },

  async '"Send back" of a routed letter'(backend) {
    const { starts } = await routedLetters(backend, 'a')
    const request = bulk('requeue-dead', { ids: ['a'], from: 'refused' })
    return { view: MESSAGE, buttons: ['Send back', 'Send back'], request, effect: starts, once: 2 }
  },

  async '"Send back all"'(backend) {
    const { starts } = await routedLetters(backend, 'abc')
    const request = bulk('requeue-dead', { all: true, from: 'refused' })
    const buttons = ['Send back all', 'Send back 3 dead letters']
    return { view: 'queues/refused/dead', buttons, request, effect: starts, once: 6 }
  },

  async '"Purge all" of routed letters'(backend) {
    const { held, refill } = await routedLetters(backend, 'abc')
    const [buttons, request] = [
      ['Purge all', 'Purge 3 dead letters'],
      bulk('purge-dead', { all: true, from: 'refused' }),
    ]
    return { view: 'queues/refused/dead', buttons, request, effect: held, once: 0, refill, spared: 3 }
  },

  async '"Purge" of a key'(backend) {
    const queue = queueOf(backend)
    const refill = () => queue.enqueueAll([1, 2].map((payload) => ({ payload, key: 'acme' })))
    await Promise.all([refill(), queue.enqueue(3, { key: 'other' })])
    return {
      view: 'queues/pay',
      buttons: [['Any key', 'acme'], 'Choose', 'Purge', 'Purge key'],
      async request(ask) {
        const { lastEnqueuedAt } = await ask('/queues/pay/count-key?key=acme')
        return ['/queues/pay/purge-key', { key: 'acme', enqueuedUntil: lastEnqueuedAt }]
      },
      effect: () => queue.size(),
      once: 1,
      refill,
      spared: 3,
    }
  },

  async '"Cancel" of a message'(backend) {
    const queue = queueOf(backend)
    const refill = () => queue.enqueue(1, { id: 'a', delayMs: HOUR_MS, ifExists: 'keepOpen' })
    await refill()
    return {
      view: MESSAGE,
      buttons: ['Cancel', 'Cancel message'],
      request: async (ask) => ['/queues/pay/cancel', { id: 'a', enqueuedUntil: (await messageOf(ask)).enqueuedAt }],
      effect: async () => (await queue.stats()).delayed,
      once: 0,
      refill,
      spared: 1,
    }
  },

  async '"Send message"'(backend) {
    const queue = queueOf(backend)
    await queue.enqueue(0)
    const { starts, reach } = worker(queue, () => {})
    await reach(1)
    return {
      view: 'queues/pay',
      buttons: ['Send message', ['Payload, as JSON', '1'], ['Id', 'a'], 'Send message'],
      request: async () => ['/queues/pay/push', { id: 'a', payload: 1 }],
      effect: starts,
      once: 2,
    }
  },
}
