/** A schedule. */
import { upTo } from '../../support/pipelines.ts'
import {
  acked,
  at,
  atLeast,
  before,
  calls,
  callsBy,
  callsOf,
  complaints,
  count,
  counts,
  date,
  deploy,
  differentIds,
  doomed,
  fails,
  fatal,
  inTurn,
  lastAt,
  later,
  MINUTE,
  messages,
  ms,
  named,
  order,
  put,
  queue,
  reasons,
  refused,
  repeated,
  row,
  START,
  schedules,
  send,
  skewed,
  step,
  succeeded,
  takes,
  timeOf,
  warnings,
  work,
  workflow,
} from './kit/index.ts'

/** The slots are ten minutes apart, because an idle hour of virtual time is not free. */
const CRON = { cron: '*/10 * * * *' }
const slotOf = ({ headers }) => timeOf(headers['millrace-slot'] - START)
/** `10m@12m`: the slot of each call, and when the call began. */
const slots = (choice?) =>
  callsOf(choice)
    .map(({ delivery, at }) => `${slotOf(delivery)}@${timeOf(at)}`)
    .join(' ')
const ofSlot =
  (slot: string) =>
  ({ delivery }) =>
    slotOf(delivery) === slot
const inFirstSlot = (handler) => (job, call) => (slotOf(job) === '10m' ? handler(job, call) : undefined)

/** Sets the schedule `s` at one minute. */
async function planned(options = {}, ofQueue = {}) {
  const [q, plans] = [queue(ofQueue), schedules()]
  const set = () => plans.set('s', q, 'p', { ...CRON, ...options })
  return at('1m')
    .then(set)
    .then(() => ({ q, plans, set }))
}

async function running(options = {}, handler?, ofWorker = {}, ofQueue = {}) {
  const all = await planned(options, ofQueue)
  send(all.plans)
  work(all.q, handler, ofWorker)
  return all
}

// biome-ignore format: a table
export const SCHEDULES = [
  row('waiting: three schedulers that start late send the last slot once', async () => {
    const { q } = await planned()
    await at('35m').then(() => [send(schedules()), send(schedules()), send(schedules()), work(q)])
    return at('41m').then(() => slots())
  }, '30m@35m 40m@40m'),

  row('waiting: the next slot does not end an untried message', async () => {
    const { q, plans } = await planned()
    send(plans)
    await at('35m').then(() => work(q))
    return at('36m').then(() => slots())
  }, '10m@35m 20m@35m 30m@35m'),

  row('waiting: the same set does not end a pause, whose slots are not made up', async () => {
    const { plans, set } = await running({ missed: 'all' })
    await plans.pause('s').then(() => at('15m')).then(set)
    await at('25m').then(() => plans.resume('s'))
    return at('31m').then(() => slots())
  }, '30m@30m'),

  row('waiting: a message in a paused queue is an overlap', async () => {
    const { q } = await running({ overlap: 'skip' })
    await q.pause().then(() => at('25m')).then(() => q.resume())
    return at('31m').then(() => slots())
  }, '10m@25m 30m@30m'),

  row('waiting: a slot waits for room in a full queue, and somebody hears of it', async () => {
    const { q, plans } = await planned({}, { limits: { maxLength: 1 } })
    await put(q, 'x').then(() => send(plans))
    const heard = await at('15m').then(complaints)
    work(q)
    return at('21m').then(() => [heard, slots(/p/)])
  }, [/full/i, '10m@15m..20m 20m@20m']),

  row('failing: the retries of a slot end at the next', async () => {
    const { q } = await running({}, inFirstSlot(fails))
    return at('21m').then(async () => [count(ofSlot('10m')), lastAt(ofSlot('10m')), await reasons(q), slots(ofSlot('20m'))])
  }, [atLeast(5), '@10m..20m', [/boom/], '20m@20m']),

  row('failing: the last slot before endAt has no next one that could end its retries', async () => {
    const { q } = await running({ endAt: date('11m') }, fails)
    return at('30m').then(() => counts(q))
  }, 'delayed:1'),

  row('failing: under missed: all, the next slot ends no retry', async () => {
    await running({ missed: 'all' }, inFirstSlot(before('25m', fails)))
    return at('45m').then(() => count((call) => ofSlot('10m')(call) && call.isDone))
  }, 1),

  row('failing: an outage over two slots leaves one message, which succeeds', async () => {
    await running({ overlap: 'skip' }, before('25m', refused))
    return at('31m').then(() => [order(repeated), calls(succeeded)])
  }, ['', 'p@25m..26m p@30m']),

  row('failing: a slot whose RetryAfter outlasts the next slot does not vanish', async () => {
    const { q } = await running({}, inTurn(later('15m')))
    return at('26m').then(async () => [slots(ofSlot('20m')), (await acked(q)) + (await q.stats()).dead])
  }, ['20m@25m..26m', 2]),

  ...upTo(8).map((point) =>
    row(`ending: a scheduler that dies at point ${point} of a slot sends it once`, async () => {
      const { q, plans } = await planned()
      let points = 0
      await at('10m').then(() => doomed(() => send(schedules()), () => points++ === point))
      await at('10m1s').then(() => [send(plans), work(q)])
      return at('11m').then(() => slots())
    }, '10m@10m..10m32s')),

  row('ending: the message of a removed schedule still runs', async () => {
    const { q, plans } = await planned()
    send(plans)
    await at('11m').then(() => plans.remove('s')).then(() => work(q))
    return at('21m').then(() => [slots(), warnings()])
  }, ['10m@11m', '']),

  row('ending: a slot that fails until the next takes the route, and the next is not skipped', async () => {
    const dlq = named('dlq')
    await running({ overlap: 'skip' }, inFirstSlot(fails), { deadLetter: { to: dlq } })
    return at('21m').then(async () => [(await messages(dlq)).map(slotOf), slots(ofSlot('20m'))])
  }, [['10m'], '20m@20m..21m']),

  row('repeating: the same set does not swallow an overdue slot', async () => {
    const { q, plans, set } = await planned()
    await at('11m').then(set).then(() => plans.keepOnly(['s']))
    await at('12m').then(() => [send(plans), work(q)])
    return at('13m').then(() => slots())
  }, '10m@12m'),

  row('repeating: a dead letter is no overlap, and is retried after a late requeue', async () => {
    const { q } = await running({ overlap: 'skip' }, inFirstSlot(inTurn(fatal, fails)))
    await at('25m').then(() => q.deadLetters.requeueAll())
    return at('26m').then(() => slots())
  }, '10m@10m 20m@20m 10m@25m 10m@25m1s'),

  row('repeating: a new payload does not send its slot again, and each runNow counts', async () => {
    const { q, plans } = await running({}, undefined, {}, { retention: { outcomesMs: 0 } })
    await at('10m0.5s').then(() => plans.set('s', q, 'p2', CRON))
    for (const time of ['12m', '13m']) await at(time).then(() => plans.runNow('s'))
    return [await callsBy('21m'), differentIds()]
  }, ['p@10m p2@12m p2@13m p2@20m', 4]),

  row('shapes: a sleeping run is an overlap', async () => {
    const [flow, plans] = [workflow(), schedules()]
    await at('1m').then(() => plans.set('s', flow, 'p', { ...CRON, overlap: 'skip' })).then(() => send(plans))
    deploy(flow, (run) => step(run, 'begin').then(() => run.sleep('z', 15 * MINUTE)))
    return callsBy('31m')
  }, 'begin@10m begin@30m'),

  row('shapes: the deadline of a slot does not travel with a forward', async () => {
    const next = named('next')
    await running({}, ({ forward }) => forward(next, 'n'))
    work(next, fails)
    return at('29m').then(() => counts(next))
  }, 'delayed:2'),

  row('interfaces: get names the next slot as the deadline', async () => {
    const { q } = await running({}, fails)
    return at('11m').then(() => q.get(callsOf()[0].delivery.id))
  }, { retries: { deadlineAt: date('20m') } }),

  row('size: thirty missed slots pass through a small queue in their order', async () => {
    const { q, plans } = await planned({ missed: 'all' }, { limits: { maxLength: 10 } })
    await at('301m').then(() => [send(plans), work(q, takes('0.1s'))])
    return at('305m').then(() => callsOf().map(({ delivery }) => ms(slotOf(delivery)) / (10 * MINUTE)))
  }, upTo(30).map((index) => index + 1)),

  ...[2, -2].map((minutes) =>
    row(`time: a scheduler whose clock is ${minutes} minutes ahead skips no slot`, async () => {
      const { q } = await planned({ missed: 'skip' })
      send(schedules({ backend: skewed(minutes * MINUTE) }))
      work(q)
      return at('13m').then(() => slots())
    }, '10m@10m..10m1s')),

  row('deploys: a new pattern makes up no slot of its own past', async () => {
    const { q, plans } = await running({ missed: 'all' })
    await at('12m').then(() => plans.set('s', q, 'p2', { cron: '5-59/10 * * * *', missed: 'all' }))
    return callsBy('21m')
  }, 'p@10m p2@15m'),
]
