/** A topic. */
import {
  ABRUPT,
  answer,
  at,
  before,
  calls,
  callsBy,
  count,
  date,
  end,
  fails,
  fatal,
  faulty,
  handle,
  hangs,
  inTurn,
  KEYED,
  later,
  letters,
  messages,
  named,
  ONCE,
  ORDERED,
  order,
  put,
  resumable,
  row,
  SECOND,
  serve,
  takes,
  times,
  topic,
  track,
  trickle,
  waiting,
  work,
  work8,
} from './kit/index.ts'

/** A topic with the groups `g` and `h`. */
async function groups(options = {}) {
  const news = topic(options)
  return [news, await news.group('g'), await news.group('h')]
}

// biome-ignore format: a table
export const TOPICS = [
  row('waiting: the pause of a group holds up neither the publisher nor the other group', async () => {
    const [news, g, h] = await groups()
    await g.pause().then(() => put(news, 'm'))
    for (const group of [g, h]) work(group)
    await at('5s').then(() => g.resume())
    return at('6s').then(() => [calls(h), calls(g)])
  }, ['m@0', 'm@5s']),

  ...Object.entries({ 'a full group': { limits: { maxLength: 2 } }, 'a full key': { perKey: { maxLength: 2 } } }).map(([name, options]) =>
    row(`waiting: ${name} gets a dead letter, and the other group its message`, async () => {
      const [news, g, h] = await groups(options)
      work(g)
      await trickle(news, 'm1-3', '0.1s', KEYED)
      return [order(), await waiting(h), await letters(h)]
    }, ['m1 m2 m3', 'm1 m2', 'm3'])),

  row('waiting: the groups do not share a rate', async () => {
    const [news, g, h] = await groups({ rate: { limit: 1, perMs: SECOND } })
    await put(news, 'm1-2').then(() => [work(g), work(h)])
    return at('3s').then(() => [calls(g), calls(h)])
  }, times(2, 'm1@0 m2@1s')),

  row('failing: a retry and a RetryAfter stay in their group', async () => {
    const [news, g, h] = await groups()
    work(g, inTurn(fails, later('1m')))
    work(h)
    await put(news, 'm1').then(() => at('2s')).then(() => put(news, 'm2'))
    return at('70s').then(() => [calls(h), calls(g)])
  }, ['m1@0 m2@2s', 'm1@0 m1#2@1s m1#2@61s..67s m2']),

  row('failing: no group sees what another has changed in a payload', async () => {
    const [news, g, h] = await groups()
    work(g, inTurn((job, call) => Object.assign(job.payload, { n: 2 }) && hangs(job, call)), { timeoutMs: SECOND })
    await news.publish({ n: 1 }).then(() => at('0.5s')).then(() => work(h))
    return at('9s').then(() => order())
  }, times(3, '{"n":1}').join(' ')),

  row('ending: the close of a topic releases the messages of each group', async () => {
    const [news, g, h] = await groups()
    const ends = [g, h].map((group) => track(work(group, hangs).ended))
    await put(news, 'm').then(() => at('0.1s')).then(() => news.close())
    const [, ...again] = await at('12.1s').then(() => groups())
    return [ends.map((each) => each()), await Promise.all(again.map((each) => messages(each)))]
  }, [times(2, /@/), times(2, [{ state: 'ready', attempt: 1 }])]),

  row('ending: a cancel in one group spares the other', async () => {
    const [news, g, h] = await groups()
    return [await put(news, 'm').then(() => g.cancel('m')), await waiting(g), await waiting(h)]
  }, ['cancelled', '', 'm']),

  row('ending: two groups share a route, and each takes back its own letter', async () => {
    const [[news, g, h], dlq] = [await groups(ONCE), named('dlq')]
    for (const group of [g, h]) work(group, before('0.5s', fails), { deadLetter: { to: dlq } })
    await put(news, 'm').then(() => at('1s')).then(() => g.deadLetters.requeueAll({ from: dlq }))
    return at('2s').then(async () => [count(g), count(h), await waiting(dlq)])
  }, [2, 1, 'm']),

  row('ending: a group that is removed and made again begins empty', async () => {
    const [news, g, h] = await groups()
    await put(news, 'm1').then(() => h.remove({ force: true })).then(() => put(news, 'm2'))
    const again = await news.group('h')
    return put(news, 'm3').then(async () => [await waiting(g), await waiting(again)])
  }, ['m1 m2 m3', 'm3']),

  ...[['again', 'v2'], ['keepOpen', 'v1']].map(([ifExists, expected]) =>
    row(`repeating: each group applies ${ifExists} to its own message`, async () => {
      const [news, g, h] = await groups()
      work(g, takes('0.1s'))
      await put(news, 'x=v1').then(() => at('0.5s')).then(() => put(news, 'x=v2', { ifExists }))
      return at('3s').then(async () => [order(), await waiting(h)])
    }, ['v1 v2', expected])),

  row('order: a failing head blocks its key only in its own group', async () => {
    const [news, g, h] = await groups(ORDERED)
    await put(news, 'a1-2', KEYED).then(() => [work8(g, inTurn(fails)), work8(h)])
    return at('3s').then(() => [calls(g), calls(h)])
  }, ['a1@0 a1#2@1s a2@1s', 'a1@0 a2@0']),

  row('order: messages for one time come by their priority, and then in their order', async () => {
    const [news, g] = await groups()
    await put(news, 'm1-4', { runAt: date('5s'), priority: 1 }).then(() => put(news, 'u', { runAt: date('5s') }))
    work(g)
    return callsBy('9s')
  }, 'u@5s m1 m2 m3 m4'),

  row('shapes: the groups do not share the cursor of a file', async () => {
    const [news, g, h] = await groups()
    await news.publish('f1-3').then(() => serve([g, resumable(), handle(takes('0.1s'))], ABRUPT).stopAt('0.25s'))
    await at('1s').then(() => [g, h].map((group) => serve([group, resumable(), handle()])))
    return at('2s').then(() => [order(g), order(h)])
  }, ['f1 f2 f3 f3', 'f1 f2 f3']),

  row('interfaces: each group has its own outcome', async () => {
    const [news, g, h] = await groups()
    await put(news, 'm').then(() => work(g, fatal))
    return [await answer(g.outcome('m')), await answer(end(h, 'm'))]
  }, ['dead', 'pending']),

  row('time: a publish whose reply is lost reaches each group once', async () => {
    const [[, g, h], backend] = [await groups(), faulty()]
    for (const verb of ['publish', 'enqueue']) backend.inject({ verb, kind: 'drop-reply' })
    await topic({ backend }).publish('m')
    return [await waiting(g), await waiting(h)]
  }, ['m', 'm']),

  row('deploys: a publisher has no stale list of groups', async () => {
    const [news] = await groups()
    const added = await put(news, 'm1').then(() => topic().group('k'))
    return put(news, 'm2').then(() => waiting(added))
  }, 'm2'),

  row('deploys: the new maxDeliveries of a topic holds for the messages that wait', async () => {
    const [news, g] = await groups({ maxDeliveries: 5 })
    await put(news, 'm').then(() => topic({ maxDeliveries: 2 }).group('g'))
    await at('6s').then(() => work(g, fails))
    return at('1m').then(() => order())
  }, 'm m#2'),
]
