/** `workflow.failures`. */
import type { Codec } from 'millrace'
import { type FailuresOptions, NonRetryableError, type Run, Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { all, inVirtualTime, range, untilStep, viewOf, type World } from '../../support/workflow/world.ts'
import { failedImport } from './import.ts'

/** Runs a function as the run `r`, and resolves to its failed inputs. */
async function failuresOf({ flow }: World, work: (run: Run) => Promise<unknown>, options = {}) {
  const imports = flow(async (run) => void (await work(run)), options)
  await imports.start(null, { id: 'r' }).then(() => imports.outcome('r'))
  return { imports, failures: await all(imports.failures('r')) }
}

const reject = (): never => {
  throw new NonRetryableError('rejected')
}

/** Stands in for a cipher: the stored bytes do not contain the text. */
const reversed: Codec<unknown> = {
  name: 'reversed',
  encode: (value) => Buffer.from(JSON.stringify(value)).reverse(),
  decode: (bytes) => JSON.parse(Buffer.from(bytes).reverse().toString()),
}

const onlyStrings = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: (value: unknown) => (typeof value === 'string' ? { value } : { issues: [{ message: 'not a string' }] }),
  },
} as const

describe('the failed inputs', () => {
  it('have their index, value and reason, and can be read from an index on', () =>
    inVirtualTime(async (world) => {
      const { imports } = await failedImport(world)
      const [bob, dee] = [
        { step: 'rows', index: 1, input: 'bad bob', state: 'failed', reason: 'NonRetryableError: no address for bob' },
        { step: 'rows', index: 3, input: 'bad dee', state: 'failed', reason: 'NonRetryableError: no address for dee' },
      ]
      expect(await all(imports.failures('r'))).toEqual([bob, dee])
      expect(await all(imports.failures('r', { step: 'rows', from: 2 }))).toEqual([dee])
      expect(await all(imports.failures('unknown'))).toEqual([])
      await expect(all(imports.failures('r', { step: 'row' }))).rejects.toMatchObject({ field: 'failures.step' })
      expect(() => imports.failures('r', { from: -1 })).toThrow(/failures\.from/)
    }))

  it('are listed while the map is still open', () =>
    inVirtualTime(async ({ task, flow }) => {
      const save = task<string, null>()
      const imports = flow((run) => run.mapSettled('rows', save, ['ada', 'bob']))
      await imports.start(null, { id: 'r' })
      await (await save.receive()).deadLetter('no address')
      await untilStep(imports, 'rows', ({ failures }) => failures)
      expect(await all(imports.failures('r'))).toMatchObject([{ index: 0, input: 'ada', reason: 'no address' }])
    }))

  it('of a done run include those of a single step, of a map with one input, and of run.map', () =>
    inVirtualTime(async (world) => {
      const save = world.failing()
      const large = 'x'.repeat(10_000)
      const { imports, failures } = await failuresOf(world, async (run) => {
        await run.step('one', save, large).catch(() => {})
        await run.mapSettled('settled', save, ['bob'])
        await run.map('all', save, ['cy', 'dee'], { concurrency: 1 }).catch(() => {})
        await run.do('closure', reject).catch(() => {})
      })
      const shown = failures.map(({ step, index, input }) => [step, index, input])
      expect(shown).toEqual([
        ['one', 0, large],
        ['settled', 0, 'bob'],
        ['all', 0, 'cy'],
      ])
      expect(await all(imports.failures('r', { step: 'settled' }))).toHaveLength(1)
      await world.forgetRuns(imports)
    }))

  it.each([undefined, 1])(
    'include those that were rejected before they were sent, with a concurrency of %s',
    (concurrency) =>
      inVirtualTime(async (world) => {
        const save = world.task<unknown, null>(() => null, { schema: onlyStrings })
        const rows = ['ada', 'bob', { price: Number.NaN, id: 7n }, 'x'.repeat(1_100_000), 42, undefined]
        const { failures } = await failuresOf(world, (run) =>
          run.mapSettled('rows', save, rows, { ...(concurrency && { concurrency }) }),
        )
        expect(failures.map(({ index, input }) => [index, input])).toEqual([
          [2, { price: 'NaN', id: '7' }],
          [3, undefined],
          [4, 42],
          [5, undefined],
        ])
        expect(failures[2].reason).toContain('not a string')
      }),
  )

  it('keep the value of a message whose worker has died in its last attempt', () =>
    inVirtualTime(async (world) => {
      const save = world.task<string, null>(undefined, { maxDeliveries: 1 })
      await save.size()
      const worker = world.backend.open(save.name, { close: async () => {} })
      const imports = world.flow((run) => run.mapSettled('rows', save, ['poison', 'bob']))
      await imports.start(null, { id: 'r' })
      await untilStep(imports, 'rows')
      await worker.claim({ max: 1, leaseMs: 100, consumer: 'dead', token: { session: 'dead', seq: 1, floor: 1 } })
      void save.work(() => null, world.quiet)
      await imports.outcome('r')
      expect(await all(imports.failures('r'))).toMatchObject([{ index: 0, input: 'poison' }])
      await worker.close()
    }))

  it('have no value if their message has expired', () =>
    inVirtualTime(async (world) => {
      const save = world.task<string, null>()
      const { failures } = await failuresOf(world, (run) => run.mapSettled('rows', save, ['ada', 'bob'], { ttlMs: 10 }))
      expect(failures).toEqual(
        [0, 1].map((index) => ({ step: 'rows', index, state: 'failed', reason: expect.stringContaining('expired') })),
      )
    }))

  it('of a map of child runs name the child, and have its input', () =>
    inVirtualTime(async (world) => {
      const child = world.flow<unknown, void>(async (_, input) => void (input === 'ada' || reject()))
      const large = 'x'.repeat(10_000)
      const { failures } = await failuresOf(world, (run) => run.mapSettled('rows', child, ['ada', large, Number.NaN]))
      expect(failures.map(({ input }) => input)).toEqual([large, 'NaN'])
      expect(await child.status(failures[0].childId)).toMatchObject({ state: 'failed' })
      expect(failures[1].childId).toBeUndefined()
    }))

  it('do not count towards the 32 MiB of results, and do not prevent a retry', () =>
    inVirtualTime(async (world) => {
      const megabyte = 'x'.repeat(1_000_000)
      const save = world.task<string | number, string>(({ payload }) =>
        typeof payload === 'number' ? megabyte : reject(),
      )
      const rows = [...Array(5).fill(megabyte), ...Array(500).fill('y'.repeat(3_000)), ...range(33)]
      const { imports, failures } = await failuresOf(world, (run) => run.mapSettled('rows', save, rows).then(reject))
      expect(failures).toHaveLength(505)
      await imports.retry('r')
      await imports.outcome('r')
      expect(await all(imports.failures('r'))).toHaveLength(505)
    }))
})

describe('an encrypted input', () => {
  it('reaches the store only in encrypted form, also if it was rejected before it was sent', () =>
    inVirtualTime(async (world) => {
      const stored: Buffer[] = []
      const backend = viewOf(world.backend, (_, call, args) => {
        JSON.stringify(args, function (name, value) {
          if (this[name] instanceof Uint8Array) stored.push(Buffer.from(this[name]))
          return value
        })
        return call()
      })
      const save = world.task<unknown, null>(reject, { backend, codec: reversed, schema: onlyStrings })
      const work = (run: Run) => run.mapSettled('rows', save, ['secret', ['secret']])
      const { failures } = await failuresOf(world, work, { backend })
      expect(failures.map(({ input }) => input)).toEqual([{ codec: 'reversed', text: '"terces"' }, undefined])
      const inputs = stored.flatMap((bytes) =>
        [...bytes.toString().matchAll(/"input":"([^"]*)"/g)].map(([, each]) => atob(each)),
      )
      expect(inputs).toContain('"terces"')
      expect([...stored, ...inputs].join()).not.toContain('secret')
    }))

  it('is decoded for a workflow that has the same codec', () =>
    inVirtualTime(async (world) => {
      const save = world.task<unknown, null>(reject, { codec: reversed })
      const { failures } = await failuresOf(world, (run) => run.mapSettled('rows', save, ['a', 'b']), {
        codec: reversed,
      })
      expect(failures.map(({ input }) => input)).toEqual(['a', 'b'])
    }))
})

it('a listing reads only the reports near the failures, and a later page does not read the earlier ones', () =>
  inVirtualTime(async (world) => {
    const isBad = (n: number) => n % 50 === 49
    const save = world.task<number, null>(({ payload }) => (isBad(payload) ? reject() : null))
    const { imports } = await failuresOf(world, (run) => run.mapSettled('rows', save, range(5_000)))
    async function listed(options: FailuresOptions) {
      let reports = 0
      const backend = viewOf(world.backend, (verb, call, [ids]) => {
        if (verb === 'read') reports += (ids as string[]).filter((id) => id.startsWith('@step/')).length
        return call()
      })
      const failures = await all(new Workflow(imports.name, { backend }).failures('r', options))
      return { indexes: failures.map(({ index }) => index), reports }
    }
    // With 5,000 inputs, a block has two inputs.
    expect(await listed({})).toEqual({ indexes: range(5_000).filter(isBad), reports: 200 })
    expect(await listed({ from: 4_900 })).toEqual({ indexes: [4_949, 4_999], reports: 4 })
  }))
