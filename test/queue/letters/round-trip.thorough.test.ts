/**
 * A dead letter comes back as it has left, apart from the field that a repair changes. Otherwise the caller gets a
 * refusal that keeps the letter, or a warning. `trips.ts` draws the cases.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { consume, Queue } from 'millrace'
import { dashboard } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { sqliteBackend } from 'millrace/sqlite'
import { afterAll, expect, it, vi } from 'vitest'
import { millrace } from '../../cli/in-process.js'
import { scaled } from '../../support/scale.js'
import { CODECS, SCHEMAS, trips } from './trips.js'

const folder = mkdtempSync(join(tmpdir(), 'millrace-trips-'))
const [memory, otherMemory] = [{ backend: memoryBackend() }, { backend: memoryBackend() }]
const [file, sameFile, otherFile] = ['a.db', 'a.db', 'b.db'].map((name) => ({
  url: `sqlite:${join(folder, name)}`,
  backend: sqliteBackend(join(folder, name), { durability: 'normal' }),
}))
const STORES = {
  'one in memory': [memory, memory],
  'two in memory': [memory, otherMemory],
  'one file': [file, file],
  'one file twice': [file, sameFile],
  'two files': [file, otherFile],
}

afterAll(async () => {
  for (const { backend } of [memory, otherMemory, file, sameFile, otherFile]) await backend.close()
  rmSync(folder, { recursive: true })
})

const REASON = 'Error: unknown country'
const repaired = (order) => ({ ...order, country: 'France' })

/** Each way back fulfils with whether the letter has returned. `tell` takes a warning that has reached the caller. */
const WAYS_BACK = {
  async library({ home, from, id, repair, payload }) {
    const options = {
      none: () => ({}),
      stored: () => ({ repair: repaired }),
      shown: async () => ({ payload: repaired((await listed(home, from)).payload ?? payload) }),
      right: () => ({ payload: repaired(payload) }),
    }
    const answer = await home.deadLetters.requeue(id, { ...(from && { from }), ...(await options[repair]()) })
    return from ? answer.requeued === 1 : answer
  },

  async 'library at once'({ home, from }) {
    return (from ? (await home.deadLetters.requeueAll({ from })).requeued : await home.deadLetters.requeueAll()) === 1
  },

  async worker({ home, from, repair, payload, homeCodec, otherCodec }) {
    const letter = await from.tryReceive()
    // A payload that the other codec cannot hold reaches no worker. Its letter has died there, and waits for the library.
    if (!letter) return false
    const shown = otherCodec === 'bytes' ? CODECS[homeCodec].decode(letter.payload) : letter.payload
    const given = { none: shown, shown: repaired(shown), right: repaired(payload) }[repair]
    return (await letter.forward(home, given, { id: letter.headers['millrace-id'] })) === 'settled'
  },

  async command(trip) {
    const { home, from, id, backends } = trip
    const [{ url }, { url: fromUrl }] = STORES[backends]
    const source = from ? ['--from', from.name, '--from-url', fromUrl] : []
    const payload = trip.repair === 'none' ? [] : ['--payload', JSON.stringify(await typedByHand(trip))]
    const { code, err } = await millrace('retry', url, home.name, id, ...source, ...payload)
    if (code === 0 && err) trip.tell(err)
    return code === 0
  },

  async dashboard(trip) {
    const { home, from, id, backends } = trip
    const { fetch, close } = dashboard({ backend: STORES[backends][0].backend, authorize: () => true })
    const payload = trip.repair === 'none' ? undefined : await typedByHand(trip)
    const body = JSON.stringify({ ids: [id], from: from?.name, payload })
    const response = await fetch(
      new Request(`http://localhost/queues/${home.name}/requeue-dead`, { method: 'POST', body }),
    )
    const { count, warning } = await response.json()
    await close()
    // The warnings of the server's process do not reach a client.
    trip.warnings.length = 0
    if (warning) trip.tell(warning)
    return count === 1
  },
}

/** The letter as the library lists it. */
async function listed(home, from) {
  const letters: unknown[] = []
  const filter = (letter) => void letters.push(letter)
  await home.deadLetters.requeueAll(from ? { from, filter } : filter)
  return letters[0]
}

/** The command and the dashboard show stored JSON, which a person edits. For other bytes, the person types the input. */
async function typedByHand({ home, from, repair, payload, homeCodec, otherCodec }) {
  const isJson = ['json', 'loose'].includes(from && otherCodec !== 'bytes' ? otherCodec : homeCodec)
  if (repair === 'right' || !isJson || homeCodec === 'v8') return repaired(payload)
  const { items } = await (from ?? home).peekPage({ state: from ? 'ready' : 'dead' })
  return repaired(CODECS.json.decode(items[0].bytes))
}

/** Lets one message fail, and fulfils with its delivery as the handler got it. */
async function failOnce({ home, other, wayOut, changesPayload }) {
  const seen: object[] = []
  const handle = (delivery) => {
    seen.push(fieldsOf(delivery))
    if (changesPayload) {
      delivery.payload.amount *= 100
      delivery.payload.items.shift()
      delivery.payload.odd?.fill?.(7)
    }
    throw new Error('unknown country')
  }
  const route = wayOut !== 'own' && { deadLetter: { to: other, all: wayOut === 'all' } }
  await consume(home.source({ until: 'empty' }), handle, { ...route, onFailure() {} })
  expect(seen).toHaveLength(1)
  return seen[0]
}

function fieldsOf({ id, key, priority, headers, attempt, payload }) {
  return { id, key, priority, headers: { ...headers }, attempt, payload: structuredClone(payload) }
}

async function expectState(home, id, state: 'ready' | 'dead' | 'done') {
  const [status, explained, outcome] = [
    await home.get(id),
    await home.explain(id),
    await home.outcome(id, { timeoutMs: 0 }),
  ]
  const reason = state === 'dead' ? REASON : undefined
  const told = [status, explained, outcome].map((each) => [each.state.replace('-elsewhere', ''), each.reason])
  expect(told, 'get, explain and outcome agree').toEqual([
    [state, reason],
    [state, reason],
    [state === 'ready' ? 'pending' : state, reason],
  ])
}

/** Says whether a letter has lost its stored payload. Only that, or a tool without the codec, excuses a refusal. */
function hasLostInput({ from, wayOut, schema, isRich, otherCodec }): boolean {
  return (
    Boolean(from) && ((wayOut === 'to' && schema === 'converts') || (isRich && ['loose', 'gzip'].includes(otherCodec)))
  )
}

function mayRefuse(trip): boolean {
  const { from, wayBack, repair, isRich, homeCodec, otherCodec } = trip
  const isTool = wayBack === 'command' || wayBack === 'dashboard'
  const [own, other] = [homeCodec, otherCodec].map((codec) => CODECS[codec].name)
  if (repair !== 'none' && isTool) return own !== 'json'
  if (wayBack === 'worker') return isRich && otherCodec === 'json'
  if (repair === 'shown' || repair === 'right') return false
  return hasLostInput(trip) || (isTool && Boolean(from) && ![own, 'bytes'].includes(other))
}

async function play(trip): Promise<void> {
  const { home, other, id, key, priority, headers, payload, repair, warnings } = trip
  await home.enqueue(payload, { id, key, priority, headers })
  await expectState(home, id, 'ready')
  const first = await failOnce(trip)
  await expectState(home, id, 'dead')

  // A letter that the other queue refuses stays in its own queue.
  const isRouted = (await other.size()) === 1
  expect(isRouted).toBe(trip.wayOut === 'all' || (trip.wayOut === 'to' && !(trip.isRich && trip.otherCodec === 'json')))
  const back = { ...trip, from: isRouted ? other : undefined, tell: (text) => warnings.push(text) }
  if (!isRouted && back.wayBack === 'worker') back.wayBack = 'library'
  warnings.length = 0
  const hasReturned = await WAYS_BACK[back.wayBack](back)
  const { ready, dead } = await other.stats()
  expect(ready + dead + (await home.stats()).dead, 'only a refusal keeps the letter').toBe(hasReturned ? 0 : 1)
  await expectState(home, id, hasReturned ? 'ready' : 'dead')
  if (!hasReturned) return expect(mayRefuse(back), 'a refusal has a cause').toBe(true)

  const second = await home.tryReceive()
  expect(await second?.ack(), 'the returned payload is valid').toBe('settled')
  const expected = { ...first, payload: repair === 'none' ? first.payload : repaired(first.payload) }
  const { payload: delivered, ...fields } = fieldsOf(second)
  expect({ ...fields, payload: expected.payload }, 'the letter keeps its fields').toEqual(expected)
  if (warnings.length === 0) expect(delivered, 'the letter keeps its payload').toStrictEqual(expected.payload)
  else {
    const isShownOutput = repair === 'shown' && trip.schema === 'converts' && back.wayBack === 'library'
    expect(isShownOutput || hasLostInput(back), 'a warning has a cause').toBe(true)
  }
  await expectState(home, id, 'done')
}

let played = 0

async function playOnNewQueues(trip): Promise<void> {
  const warnings: string[] = []
  const emit = vi.spyOn(process, 'emitWarning').mockImplementation(({ code, message }) => {
    if (code === 'MILLRACE_PAYLOAD_CHANGED') warnings.push(message)
  })
  const [{ backend }, { backend: otherBackend }] = STORES[trip.backends]
  const schema = SCHEMAS[trip.schema]
  played += 1
  const home = new Queue(`orders-${played}`, { backend, codec: CODECS[trip.homeCodec], schema, maxDeliveries: 1 })
  const other = new Queue(`refused-${played}`, { backend: otherBackend, codec: CODECS[trip.otherCodec] })
  try {
    await play({ ...trip, home, other, warnings })
  } finally {
    emit.mockRestore()
    for (const queue of [home, other]) await queue.remove({ force: true }).finally(() => queue.close({ graceMs: 0 }))
  }
}

it('a dead letter returns as it has left, or its sender is told', { timeout: scaled(120_000) }, async () => {
  await fc.assert(fc.asyncProperty(trips, playOnNewQueues), { seed: 1, numRuns: scaled(400) })
})
