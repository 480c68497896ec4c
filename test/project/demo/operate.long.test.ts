/** Runs the demo of the dashboard, and mends its troubles by the remedies that it shows. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
const WAITING = { interval: 1_000 }
const BAD_DAY = ['files', 'bad-rows']

it('shows six troubles and a pipeline, and loses no message when they are mended', async () => {
  const child = spawn(process.execPath, ['demo/operate/main.ts'], { cwd: ROOT })
  onTestFinished(() => void child.kill('SIGKILL'))
  let output = ''
  child.stdout.on('data', (text) => (output += text))
  child.stderr.on('data', (text) => (output += text)).pipe(process.stderr)
  await expect.poll(() => output, WAITING).toContain('#key=')
  const [, base, key] = /^(http:.*)#key=(.*)$/m.exec(output)
  const call = async (path, body) => {
    const change = body && { method: 'POST', body: JSON.stringify(body) }
    const response = await fetch(base + path, { headers: { authorization: `Bearer ${key}` }, ...change })
    expect(response.status).toBe(200)
    return response.json()
  }
  const actions = {}
  const troubles = async () => {
    const { queues, workflows } = await call('queues')
    const troubled = [...queues, ...workflows].filter(
      ({ name, findings }) => findings.length > 0 && !BAD_DAY.includes(name),
    )
    for (const { name, findings } of troubled) actions[name] = findings[0].remedy.action
    return Object.fromEntries(troubled.map(({ name, findings }) => [name, findings[0].code]))
  }

  await expect.poll(troubles, WAITING).toEqual({
    emails: 'no-consumer',
    thumbnails: 'falling-behind',
    invoices: 'stuck',
    payouts: 'failing',
    labels: 'failing',
    order: 'failing',
  })
  const { invoices, payouts, order, labels } = actions
  await call('schedules/shop/run-now', { name: 'start-email-worker' })
  await call('schedules/shop/run-now', { name: 'add-thumbnail-worker' })
  await call('queues/invoices/retry', { id: invoices.id })
  await call('queues/payouts/requeue-dead', { error: payouts.error })
  const { id: deploy } = await call('schedules/shipping/run-now', { name: 'deploy-label-fix' })
  await expect
    .poll(() => call(`queues/releases/explain?id=${encodeURIComponent(deploy)}`))
    .toMatchObject({ state: 'done' })
  const waiting = await call(`queues/labels/retries?${new URLSearchParams({ error: labels.error })}`)
  expect((await call('queues/labels/run-retries', waiting)).count).toBeGreaterThanOrEqual(120)
  const stateOf = async ({ id }) => (await call(`queues/labels/explain?id=${id}`)).state
  await expect
    .poll(async () => new Set(await Promise.all(waiting.retries.map(stateOf))), WAITING)
    .toEqual(new Set(['done']))
  await call('workflows/order/retry-run', { id: order.id })
  await call('workflows/order/send', { id: 'order-999', name: 'approval', value: true })
  await expect.poll(troubles, WAITING).toEqual({})
  await expect
    .poll(() => call(`workflows/order/run?id=${order.id}`), WAITING)
    .toMatchObject({ status: { state: 'done' } })
  expect(await call(`queues/invoices/explain?id=${invoices.id}`)).toMatchObject({ state: 'done' })
  expect(await call('queues/payouts/explain?id=payout-1001')).toMatchObject({ state: 'done' })
  const looks: { startedAt: number }[] = []
  const look = async () => {
    const pipeline = (await call('queues/files/history')).pipelines?.[0]
    looks.push(pipeline)
    return pipeline
  }
  const steps = async () => (await look())?.steps.map(({ name }) => name)
  await expect.poll(steps, WAITING).toEqual(expect.arrayContaining(['split', 'embed', 'save']))
  // The pipeline stays while a deploy replaces its workers.
  const { startedAt } = looks.splice(0).at(-1)
  await expect.poll(async () => (await look())?.startedAt, WAITING).toBeGreaterThan(startedAt + 10_000)
  expect(looks).not.toContain(undefined)
  const [, warnings] = /warnings are in (.*)/.exec(output)
  await expect.poll(() => readFileSync(warnings, 'utf8'), WAITING).toContain('MILLRACE_')
  expect(output).toMatch(/#key=.*\n$/)

  child.kill('SIGINT')
  expect(await once(child, 'close')).toEqual([0, null])
  expect(output).toMatch(
    /^[1-9]\d+ messages were handled, 0 of them twice\. \d+ are still in their queues, and 0 were lost\.$/m,
  )
  expect(existsSync(/sqlite:([^'\n]+)/.exec(output)[1])).toBe(false)
})
