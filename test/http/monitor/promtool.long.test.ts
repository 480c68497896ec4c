/** promtool checks the metrics, and runs the files of the folder `prometheus`. JSON is YAML, so the cases are written here. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { metricsOf } from '../../../src/http/dashboard/monitor/metrics.ts'
import { ALERTS, namesIn, pathOf, SCALING, SUCCESS, textOf } from '../../support/http/monitor/prometheus-files.ts'
import { HOUR_MS, ODD_NAMES, watchMemory } from '../../support/http/monitor/rig.ts'

function expectSuccess(...args: string[]): void {
  const { status, stdout, stderr } = spawnSync('promtool', args, { encoding: 'utf8' })
  expect(status, stdout + stderr).toBe(0)
}

/** A case has one value for each minute, from two servers. `answers` has the labels and the value that a query must give. */
function caseOf(name: string, series: Record<string, string>, answers: [minute: number, string, object[]][]) {
  const input_series = Object.entries(series).flatMap(([each, values]) =>
    ['a', 'b'].map((instance) => ({ series: each.replace('{', `{job="j", instance="${instance}", `), values })),
  )
  const promql_expr_test = answers.map(([minute, expr, exp_samples]) => ({
    expr,
    eval_time: `${minute}m`,
    exp_samples,
  }))
  return { name, interval: '1m', input_series, promql_expr_test }
}

function expectToHold(rules: string, tests: readonly object[]): void {
  const file = join(mkdtempSync(join(tmpdir(), 'rules-')), 'cases.json')
  writeFileSync(file, JSON.stringify({ rule_files: [pathOf(rules)], evaluation_interval: '1m', tests }))
  expectSuccess('test', 'rules', file)
}

it('has metrics that promtool accepts, also for odd names', async () => {
  const { make, monitor, awaiting } = watchMemory()
  for (const name of ODD_NAMES) await (await make(name)).add(1)
  await make('reply', { ephemeral: { idleMs: HOUR_MS } })
  const { text } = await awaiting(metricsOf(monitor))
  const checked = spawnSync('promtool', ['check', 'metrics'], { input: text, encoding: 'utf8' })
  expect(checked).toMatchObject({ status: 0, stdout: '', stderr: '' })
})

it('has rules that promtool accepts, and ships them', () => {
  expectSuccess('check', 'rules', '--lint-fatal', pathOf(ALERTS), pathOf(SCALING), pathOf(SUCCESS))
  expect(JSON.parse(textOf('package.json')).files).toContain('prometheus')
})

const finding = (code: string, severity: string) =>
  `millrace_queue_findings{queue="q", code="${code}", severity="${severity}"}`
const ofWorkflow = (code: string, severity: string) =>
  `millrace_workflow_findings{workflow="w", code="${code}", severity="${severity}"}`
const STORE_UP = 'millrace_store_up{store="redis"}'
const TRIMMED = 'millrace_queue_trimmed_total{queue="q"}'

/** Each alert, its minutes, a series that raises it, and one that does not. */
const TROUBLES: readonly [alert: string, minutes: number, bad: [string, string], good: [string, string]][] = [
  ['MillraceMetricsMissing', 5, [STORE_UP, '_'], [STORE_UP, '1']],
  ['MillraceStoreDown', 1, [STORE_UP, '0'], [STORE_UP, '1']],
  [
    'MillraceStoreNearlyFull',
    5,
    ['millrace_store_findings{code="nearly-full", severity="warning"}', '1'],
    [STORE_UP, '1'],
  ],
  ['MillraceQueueUnreadable', 5, ['millrace_queue_up{queue="q"}', '0'], ['millrace_queue_up{queue="q"}', '1']],
  ['MillraceQueueAlarm', 5, [finding('failing', 'alarm'), '1'], [finding('failing', 'warning'), '1']],
  ['MillraceNoConsumer', 5, [finding('no-consumer', 'alarm'), '1'], [finding('stuck', 'alarm'), '1']],
  ['MillraceFallingBehind', 10, [finding('falling-behind', 'warning'), '1'], [finding('falling-behind', 'note'), '1']],
  ['MillraceStuck', 5, [finding('stuck', 'warning'), '1'], [finding('stuck', 'note'), '1']],
  ['MillraceFailing', 5, [finding('failing', 'warning'), '1'], [finding('failing', 'note'), '1']],
  ['MillraceNearlyFull', 5, [finding('nearly-full', 'warning'), '1'], [finding('limited', 'note'), '1']],
  // A counter shows its first increase after a minute.
  ['MillraceDeadLettersDeleted', 16, [TRIMMED, '0+1x20'], [TRIMMED, '3']],
  ['MillracePaused', 60, [finding('paused', 'warning'), '1'], [finding('paused', 'note'), '1']],
  [
    'MillraceSchedulesInTrouble',
    5,
    ['millrace_schedules_findings{schedules="s", code="no-consumer", severity="warning"}', '1'],
    [STORE_UP, '1'],
  ],
  ['MillraceWorkflowInTrouble', 5, [ofWorkflow('stuck', 'alarm'), '1'], [ofWorkflow('waiting', 'note'), '1']],
]

const firing = (alert: string) => `count(ALERTS{alertname="${alert}", alertstate="firing"})`
const ONCE = [{ labels: '{}', value: 1 }]

it('raises each alert once when its trouble has lasted, and not before or without it', () => {
  expect(TROUBLES.map(([alert]) => alert).sort()).toEqual(namesIn(textOf(ALERTS), /(?<=- alert: )\w+/g))
  const tests = TROUBLES.flatMap(([alert, minutes, bad, good]) => {
    const lasting = ([series, value]: [string, string]) => ({ [series]: `${value} `.repeat(minutes + 1).trim() })
    return [
      caseOf(`${alert} fires`, lasting(bad), [
        [minutes - 1, firing(alert), []],
        [minutes, firing(alert), ONCE],
      ]),
      caseOf(`${alert} is silent`, lasting(good), [[minutes, firing(alert), []]]),
    ]
  })
  const flickering = {
    [finding('stuck', 'warning')]: '1 1 stale _ _ 1 stale',
    [finding('stuck', 'alarm')]: '_ _ _ 1 1 stale',
  }
  const stuck = firing('MillraceStuck')
  expectToHold(ALERTS, [
    ...tests,
    caseOf('a finding flickers, changes its severity and ends', flickering, [
      [5, stuck, ONCE],
      [9, stuck, []],
    ]),
    caseOf('a finding is brief', { [finding('stuck', 'warning')]: '1 1 stale' }, [[5, stuck, []]]),
  ])
})

it.each([
  [0, 0, ''],
  [96, 0, 'Messages that wait for a retry: 96. '],
  [10_000, 1, 'Messages that wait for a retry: at least 10000. '],
])('tells of %i waiting retries in the alert', (count, partial, words) => {
  const series = {
    [finding('failing', 'warning')]: '1+0x6',
    'millrace_queue_retries{queue="q"}': `${count}+0x6`,
    'millrace_queue_retries_partial{queue="q"}': `${partial}+0x6`,
  }
  const exp_annotations = {
    summary: 'Messages of queue q fail, or wait out an outage.',
    description: `${words}The dashboard and millrace status name the most frequent error.`,
  }
  const exp_alerts = [{ exp_labels: { job: 'j', queue: 'q', severity: 'warning' }, exp_annotations }]
  const alert_rule_test = [{ eval_time: '6m', alertname: 'MillraceFailing', exp_alerts }]
  expectToHold(ALERTS, [{ ...caseOf('retries', series, []), alert_rule_test }])
})

it('names the job whose metrics are missing, while another job has its own', () => {
  const missing = 'count by (job) (ALERTS{alertname="MillraceMetricsMissing", alertstate="firing"})'
  const besideLiving = (name: string, series: string, values: string, jobs: string[]) => {
    const alerts = jobs.map((job) => ({ labels: `{job="${job}"}`, value: 1 }))
    const living = caseOf(name, { [STORE_UP]: '1+0x10' }, [[8, missing, alerts]])
    return { ...living, input_series: [...living.input_series, { series, values }] }
  }
  expectToHold(ALERTS, [
    besideLiving('its server dies', 'millrace_store_up{job="k"}', '1 1 stale', ['k']),
    besideLiving('its server has never answered', 'up{job="millrace-eu"}', '0+0x10', ['millrace-eu']),
    besideLiving('one of several servers dies', 'millrace_store_up{job="j", instance="c"}', '1 1 stale', []),
    besideLiving('another program is down', 'up{job="web"}', '0+0x10', []),
    caseOf('the only job dies', { [STORE_UP]: '1 1 stale' }, [[8, missing, [{ labels: '{job="j"}', value: 1 }]]]),
  ])
})

/** Rates are messages a second. */
const IDLE = { arrivals: 0, finishes: 0, claimed: 0, ready: 0, oldestSeconds: 0, limited: 0, paused: 0 }
/** Each message takes half a second. */
const BUSY = { ...IDLE, arrivals: 30, finishes: 30, claimed: 15 }
const BACKLOG = { ...BUSY, ready: 18_000, oldestSeconds: 600 }

const LOADS: readonly [name: string, load: typeof IDLE, lanes: number, workersOfTenLanes: number][] = [
  ['an idle queue', IDLE, 0, 0],
  ['messages wait, and no worker runs', { ...IDLE, ready: 500, oldestSeconds: 600 }, 1, 1],
  ['workers keep up', BUSY, 19, 2],
  ['three times as many arrive as finish', { ...BUSY, arrivals: 90, ready: 900, oldestSeconds: 10 }, 57, 6],
  ['a young backlog', { ...BACKLOG, oldestSeconds: 30 }, 19, 2],
  ['an old backlog', BACKLOG, 57, 6],
  ['a limit holds the backlog back', { ...BACKLOG, arrivals: 90, limited: 18_000 }, 19, 2],
  ['a pause holds the backlog back', { ...BACKLOG, finishes: 0, claimed: 0, paused: 1 }, 0, 0],
  ['long messages are at work, and none has finished', { ...IDLE, claimed: 15 }, 19, 2],
  ['the last messages are at work', { ...BUSY, arrivals: 0 }, 15, 2],
]

function seriesOf(load: typeof IDLE, end = ''): Record<string, string> {
  const [flat, rising] = [(value: number) => `${value}+0x10${end}`, (rate: number) => `0+${60 * rate}x10${end}`]
  return {
    'millrace_queue_messages{queue="q", state="ready"}': flat(load.ready),
    'millrace_queue_messages{queue="q", state="claimed"}': flat(load.claimed),
    'millrace_queue_limited_messages{queue="q"}': flat(load.limited),
    'millrace_queue_paused{queue="q"}': flat(load.paused),
    'millrace_queue_oldest_ready_age_seconds{queue="q"}': flat(load.oldestSeconds),
    'millrace_queue_enqueued_total{queue="q"}': rising(load.arrivals),
    'millrace_queue_ended_total{queue="q", outcome="acked"}': rising(load.finishes / 2),
    'millrace_queue_ended_total{queue="q", outcome="forwarded"}': rising(load.finishes / 2),
    'millrace_queue_ended_total{queue="q", outcome="purged"}': rising(100),
  }
}

it('gives the number of lanes and workers that a load needs, and none in an outage', () => {
  const lanes = 'queue:millrace_wanted_lanes:max'
  const valued = (value: number) => [{ labels: '{job="j", queue="q"}', value }]
  const tests = LOADS.map(([name, load, wanted, workers]) =>
    caseOf(name, seriesOf(load), [
      [10, `${lanes} + 0`, valued(wanted)],
      [10, `ceil(${lanes} / 10)`, valued(workers)],
    ]),
  )
  expectToHold(SCALING, [...tests, caseOf('the store is down', seriesOf(BUSY, ' stale'), [[11, lanes, []]])])
})

it('gives the share of the work that ends well, also if all of it is forwarded', () => {
  const attempts = (name: string, outcome: string) =>
    `millrace_attempts_total{messaging_destination_name="${name}", messaging_millrace_outcome="${outcome}"}`
  const series = {
    'millrace_queue_ended_total{queue="q", outcome="acked"}': '0+0x20',
    'millrace_queue_ended_total{queue="q", outcome="forwarded"}': '0+180x20',
    'millrace_queue_failed_attempts_total{queue="q"}': '0+60x10 600+0x9',
    'millrace_workflow_end_rate{workflow="w", state="done"}': '3+0x10 0+0x9',
    'millrace_workflow_end_rate{workflow="w", state="failed"}': '1+0x10 0+0x9',
    [attempts('q', 'acked')]: '0+180x20',
    [attempts('q', 'requeued')]: '0+50x20',
    [attempts('q', 'dead-lettered')]: '0+10x20',
    [attempts('broken', 'requeued')]: '0+60x20',
  }
  const percent = (level: string, pick = 'max') => `round(100 * ${pick}(${level}:millrace_success:ratio5m))`
  const valued = (value: number) => [{ labels: '{}', value }]
  expectToHold(SUCCESS, [
    caseOf('a quarter of the attempts fails, and then none', series, [
      [10, percent('queue'), valued(75)],
      [10, percent('workflow'), valued(75)],
      [10, percent('destination'), valued(75)],
      [10, percent('destination', 'min'), valued(0)],
      [20, percent('queue'), valued(100)],
      [20, percent('workflow'), []],
    ]),
  ])
})
