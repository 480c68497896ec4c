/** The workflows of `parked-inputs.long.test.ts`, for any release. `service` says which calls fail, and notes the others. */
export function openCrawl({ Task, Workflow, NonRetryableError }, backend, service) {
  const quiet = { backend, onWarning() {} }
  const pages = new Task('pages', quiet)
  const runs = new Workflow('runs', { ...quiet, checkMs: 200 })

  function fetchPage({ payload }) {
    if (service.isDown(payload)) throw Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' })
    service.calls.push(payload)
  }

  const statesOf = (ends) => ends.map(({ state }) => state)
  const functions = {
    crawl: async (run) =>
      statesOf(await run.mapSettled('pages', pages, [0, 1, 2, 3, Number.NaN, 5], { concurrency: 2 })),
    async invalid(run) {
      const states = statesOf(await run.mapSettled('pages', pages, [0, Number.NaN]))
      await run.waitFor('go')
      return states
    },
    /** Bob's round draws a UUID only once his check has passed. The run waits after Bob's payment. */
    async payroll(run) {
      const errors = []
      const keys = []
      for (const person of ['Ada', 'Bob', 'Eve']) {
        try {
          await run.do(`check ${person}`, () => service.isDown(person) && Promise.reject(new NonRetryableError('down')))
          const key = run.uuid()
          keys.push({ drawn: key, paid: await run.do(`pay ${person}`, () => key) })
          if (person === 'Bob') await run.waitFor('go')
        } catch (error) {
          errors.push(error)
        }
      }
      if (errors.length > 0) throw errors[0]
      return keys
    },
  }

  /** Starts the workers, and returns the function that stops them. */
  function work() {
    const stop = new AbortController()
    const options = { signal: stop.signal, onFailure() {}, handleSignals: false }
    const workers = [
      runs.runWorker((run, name) => functions[name](run), options),
      pages.runWorker(fetchPage, { ...options, concurrency: 8 }),
    ]
    return () => Promise.all([...workers, stop.abort()])
  }

  /** The steps of the upgrade page, after a rollback. */
  async function resumeParked(max = Number.POSITIVE_INFINITY) {
    const delayed = await Array.fromAsync(pages.peek({ state: 'delayed' }))
    const parked = delayed.filter(({ headers }) => headers?.['millrace-parked'])
    for (const { id } of parked.slice(0, max)) await pages.retry(id)
  }

  return { pages, runs, work, resumeParked }
}
