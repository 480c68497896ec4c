/** A cancel sweep skips frames, but still finds a fault that only a few of them show, and names the first. */
import { delay } from 'abort-controller-x'
import { mergeMap, pipe, run } from 'millrace'
import { cancelSweep } from 'millrace/testing'
import { expect, it } from 'vitest'

const wait = (frames) => delay(new AbortController().signal, frames)

/** `handler` takes 200 frames, in which the store hears nothing. */
function sweep(handler, { options = {}, ...changes } = {}) {
  const scenario = (source, helpers) => {
    const flow = pipe(
      source,
      mergeMap((delivery) => handler(delivery, helpers), 1, options),
    )
    return run(flow, { signal: helpers.signal, graceMs: 20, ...changes.stop })
  }
  return cancelSweep({ arrivals: 'a', frames: 210, ways: ['signal'], scenario, ...changes.sweep })
}

const PLANTED = {
  'a phase of one frame that pays an attempt for its abort': {
    found: /no attempt used, but this check failed when cancelled by signal at the end of frame 77;/,
    async handler(delivery) {
      const { signal } = delivery
      await delay(signal, 77)
      await delay(signal, 1).catch(() => delivery.requeue())
      await delay(signal, 122)
    },
  },
  'a phase that leaves a timer behind': {
    found: /no timer is left, but this check failed when cancelled by signal at the end of frame 131;/,
    async handler({ signal }, { scheduler }) {
      await delay(signal, 131)
      const timer = scheduler.schedule(() => {}, 5_000_000)
      await delay(signal, 2)
      timer.unsubscribe()
      await delay(signal, 67)
    },
  },
  'a cleanup that goes wrong if the work ends in one frame of it': {
    found: /no attempt used, but this check failed when cancelled by signal in frame 186;/,
    async handler(delivery) {
      let isCleaning = false
      delivery.signal.addEventListener('abort', async () => {
        await wait(13)
        isCleaning = true
        await wait(1)
        isCleaning = false
      })
      await wait(200)
      if (isCleaning) await delivery.requeue()
    },
  },
  'work that is cut after the drain, and still ends within the grace': {
    found: /before its work is done, but this check failed when cancelled by signal in frame 120;/,
    options: { afterAbort: 'keep' },
    stop: { drainMs: 60 },
    async handler({ signal }, { doneWhen }) {
      let isWhole = false
      doneWhen(() => isWhole)
      await wait(200)
      isWhole = !signal.aborted
    },
  },
  'a reading of the clock, between two right endings': {
    found: /no attempt used, but this check failed when cancelled by signal in frame 60;/,
    async handler(delivery, { scheduler }) {
      await delay(delivery.signal, 200).catch(() => {
        if (scheduler.now() < 60) return delivery.release()
        return scheduler.now() < 62 ? delivery.requeue() : delivery.ack()
      })
    },
  },
}

it.each(Object.entries(PLANTED))('finds %s', (_, { found, handler, ...changes }) =>
  expect(sweep(handler, changes)).rejects.toThrow(found),
)

it('needs few runs for a handler that takes a thousand frames', async () => {
  const { runs } = await sweep(({ signal }) => delay(signal, 1_000), { sweep: { frames: 1_010 } })
  expect(runs).toBeLessThan(100)
})

it('sweeps a message that arrives after an hour', async () => {
  const late = { arrivals: '60m a', frames: 3_600_005 }
  expect((await sweep(({ signal }) => delay(signal, 3), { sweep: late })).runs).toBeLessThan(200)
})
