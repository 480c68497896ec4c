/** The samples of the README and the guide's import, as processes on each backend. Only the backend and the webhook's address are changed. */
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, describe, expect, it, type TestContext } from 'vitest'
import { allBundled } from '../../support/bundled.ts'
import { STEADY } from '../../support/child.ts'
import { blocksOf, outputOf, writePrograms } from '../../support/examples/document-code.ts'
import { ROOT } from '../../support/package/run.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { vitestLineOf } from './guide.ts'

const KINDS = ['memory', 'sqlite', 'redis', 'postgres', 'etcd'] as const
const SHIPPED = ['shipped tea', 'shipped rice', 'shipped salt and oil']

const samplesOf = (page: string) => blocksOf(readFileSync(join(ROOT, page), 'utf8'), 'ts')
const [worker, cancel, loop, retries, steps, workflow, marbleTest, hooks, ...untested] = samplesOf('README.md')
const asLastLine = (sample: string) => worker.replace(/.*\n$/, () => sample)

const FAILURES = outputOf(retries).trim().split(', ')

const IMPORTS = /^import \{ (.*) \} from '(.*)'.*\n/gm
const ENQUEUE_ORDERS = worker.match(/^for .*enqueue.*\n/m)[0]

/**
 * All samples in one program, each in a block of its own. They share the queue `orders`, so that queue gets the
 * settings of all samples. Each ends when its orders are done, but the last one runs until SIGTERM.
 */
function combined(): string {
  const inOrders = hooks.replace(/^const backend.*\n/m, '').replace("('hooks',", "('orders',")
  const recommended = hooks.match(/^await hooks\.configure.*\n/m)[0].replace('hooks', 'orders')
  const asScript = (sample: string) => ENQUEUE_ORDERS + sample.replace('.source()', ".source({ until: 'idle' })")
  const samples = [recommended, cancel, loop, asScript(retries), asScript(steps), inOrders]
  const code = asLastLine(samples.map((sample) => `{\n${sample}}\n`).join(''))
  const imports = [...code.matchAll(IMPORTS)]
    .filter(([, , from]) => from !== 'millrace/redis')
    .flatMap(([, names, from]) => names.split(', ').map((name) => `import { ${name} } from '${from}'\n`))
  return [...new Set(imports), code.replace(IMPORTS, '')].join('')
}

const PROGRAMS = {
  worker,
  cancel: asLastLine(`${cancel}for await (const { attempt } of orders.peek()) console.log(attempt)`),
  loop: asLastLine(loop),
  retries: asLastLine(retries),
  steps: asLastLine(steps),
  workflow: asLastLine(workflow),
  hooks,
  combined: combined(),
  // The guide's programs run as one, because a backend in memory ends with its process.
  import: samplesOf('docs/guide/5-production.md')
    .join('')
    .replaceAll(/^import .*store\.ts'\n|^await backend\.close\(\)\n(?=\/\/)/gm, ''),
}

/** Declares the tests. `execPath` is the Node that runs the samples. */
export async function playsReadme(execPath: string): Promise<void> {
  const { folder } = writePrograms([])

  function write(name: string, code: string): URL {
    writeFileSync(join(folder, `${name}.ts`), code)
    return pathToFileURL(join(folder, `${name}.ts`))
  }

  function onBackend(kind: string, code: string): string {
    return code
      .replace(/^import \{ \w+Backend \}.*/m, `import { ${kind}Backend } from 'millrace/${kind}'`)
      .replace(/= \w+Backend\(.*?\)/, `= ${kind}Backend(${kind === 'memory' ? '' : 'String(process.argv[2])'})`)
      .replace("'https://acme.example/hook'", 'String(process.argv[3])')
  }

  const files = Object.entries(PROGRAMS).flatMap(([name, code]) => {
    write(name, code)
    return KINDS.map((kind) => write(`${name}-${kind}`, onBackend(kind, code)))
  })
  const [testBundle, ...bundles] = await allBundled([write('orders.test', marbleTest), ...files])
  const [redis, postgres, etcd] = await Promise.all([
    startRedis({ args: ['--databases', '1000'] }),
    startPostgres(),
    startEtcd(),
  ])
  afterAll(() => Promise.all([redis.stop(), postgres.stop(), etcd.stop()]))

  let stores = 0
  /** Each call gives the address of an empty store. */
  const NEW_URL = {
    memory: () => '',
    sqlite: () => join(folder, `${++stores}.db`),
    redis: () => `${redis.url}/${++stores}`,
    postgres: () => `${postgres.url}?millraceSchema=store_${++stores}`,
    etcd: () => `etcd://${new URL(etcd.url).host}/${++stores}/`,
  }

  const node = (...args: string[]) => promisify(execFile)(execPath, args, { cwd: folder })
  const linesOf = (output: string) => output.trimEnd().split('\n')

  it('each sample compiles in strict TypeScript', async () => {
    const { stdout } = await node(join(ROOT, 'node_modules/typescript/bin/tsc'), '-p', folder).catch((error) => error)
    expect([stdout, untested]).toEqual(['', []])
  })

  it('the marble test passes in Vitest', async () => {
    expect(await vitestLineOf(testBundle, folder)).toBe(' ✓ orders.test.ts (1 test)\n')
  })

  describe.concurrent.each(KINDS)('on %s', (kind) => {
    /** Starts a program on an empty store. It gets a Ctrl-C when it has printed `last`, and must exit with 0. */
    function start(test: TestContext, name: keyof typeof PROGRAMS, { last = '', hookUrl = '' } = {}) {
      const url = NEW_URL[kind]()
      const bundle = bundles.find((path) => path.endsWith(`${name}-${kind}.mjs`))
      const running = node(STEADY, '--disable-warning=ExperimentalWarning', bundle, url, hookUrl)
      test.onTestFinished(() => void running.child.kill('SIGKILL'))
      if (last) running.child.stdout.on('data', (output) => output.includes(last) && running.child.kill('SIGINT'))
      return running
    }

    it('the first worker ships each order, and ends cleanly at Ctrl-C', async (test) => {
      const { stdout, stderr } = await start(test, 'worker', { last: 'salt' })
      expect([linesOf(stdout).sort(), stderr]).toEqual([SHIPPED.toSorted(), ''])
    })

    it('the cancel leaves no claim, and counts no attempt', async (test) => {
      expect(await start(test, 'cancel')).toEqual({ stdout: `${outputOf(cancel)}1\n1\n1\n`, stderr: '' })
    })

    it('the loop ships the orders in their order, and ends', async (test) => {
      const { stdout, stderr } = await start(test, 'loop')
      expect([linesOf(stdout), stderr]).toEqual([SHIPPED, ''])
    })

    it('the bad order becomes a dead letter, and the worker ends cleanly at Ctrl-C', async (test) => {
      const { stdout, stderr } = await start(test, 'retries', { last: 'dead-letter' })
      expect([linesOf(stdout).sort(), stderr]).toEqual([[...SHIPPED, ...FAILURES].sort(), ''])
    })

    it('the pipeline saves each item, and ends cleanly at Ctrl-C', async (test) => {
      const { stdout, stderr } = await start(test, 'steps', { last: 'OIL' })
      expect([stdout.match(/\w+/g).sort(), stderr]).toEqual([['OIL', 'RICE', 'SALT', 'TEA'], ''])
    })

    it.skipIf(kind === 'etcd')('the workflow passes its payment on, and ends cleanly at Ctrl-C', async (test) => {
      expect(await start(test, 'workflow', { last: 'tea' })).toEqual({ stdout: outputOf(workflow), stderr: '' })
    })

    it('the webhook is sent again after a 503 and after a 429', async (test) => {
      const [statuses, bodies] = [[503, 429, 200], []]
      await using server = createServer(async (request, response) => {
        bodies.push(await text(request))
        response.writeHead(statuses.shift(), { 'retry-after': '1' }).end()
        if (statuses.length === 0) running.child.kill('SIGTERM')
      })
      await once(server.listen(0, '127.0.0.1'), 'listening')
      const running = start(test, 'hooks', { hookUrl: `http://127.0.0.1:${server.address().port}` })
      await running
      expect(bodies).toEqual(['paid', 'paid', 'paid'])
    })

    it('all samples run as one program, on one queue', async (test) => {
      let body = ''
      await using server = createServer(async (request, response) => {
        body = await text(request)
        response.end()
        running.child.kill('SIGTERM')
      })
      await once(server.listen(0, '127.0.0.1'), 'listening')
      const running = start(test, 'combined', { hookUrl: `http://127.0.0.1:${server.address().port}` })
      const wordsOf = (output: string) => output.match(/\w+/g).sort()
      const expected = [outputOf(cancel), SHIPPED, SHIPPED, FAILURES, 'TEA RICE SALT OIL']
      expect([wordsOf((await running).stdout), body]).toEqual([wordsOf(expected.join()), 'paid'])
    })

    it("the guide's import saves each row, and ends cleanly at Ctrl-C", async (test) => {
      const { stdout, stderr } = await start(test, 'import', { last: 'RICE' })
      expect([stdout.match(/\w+/g), stderr]).toEqual([['TEA', 'RICE', 'stopped'], ''])
    })
  })
}
