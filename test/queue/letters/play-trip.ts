/**
 * Plays the round trip of a dead letter, which `trips.ts` has drawn. The letter comes back as it has left, apart from the
 * field that a repair changes. Otherwise the caller gets a refusal that keeps the letter, or a warning.
 */
import { isDeepStrictEqual } from 'node:util'
import { consume, Queue } from 'millrace'
import { dashboard } from 'millrace/http'
import { expect, vi } from 'vitest'
import { millrace } from '../../support/cli/in-process.ts'
import { CODECS, SCHEMAS } from '../../support/queue/letters/trips.ts'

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
    const answer = await home.deadLetters
      .requeue(id, { ...(from && { from }), ...(await options[repair]()) })
      .catch((error) => (error.name === 'PayloadError' ? false : Promise.reject(error)))
    return from ? answer.requeued === 1 : answer
  },

  async 'library at once'({ home, from }) {
    return (from ? (await home.deadLetters.requeueAll({ from })).requeued : await home.deadLetters.requeueAll()) === 1
  },

  async worker(trip) {
    const { home, from, repair, payload, homeCodec, otherCodec, wayOut } = trip
    const letter = await from.tryReceive()
    // A payload that the other codec cannot hold reaches no worker. Its letter has died there, and waits for the library.
    trip.hasReachedNoWorker = !letter
    if (!letter) return false
    const shown =
      otherCodec === 'bytes' && wayOut === 'all' ? await CODECS[homeCodec].decode(letter.payload) : letter.payload
    const given = { none: shown, shown: repaired(shown), right: repaired(payload) }[repair]
    const answer = await letter.forward(home, given, { id: letter.headers['millrace-id'] }).catch(() => 'refused')
    if (answer === 'refused') await letter.release()
    return answer === 'settled'
  },

  async command(trip) {
    const { home, from, id, places } = trip
    const [{ url }, { url: fromUrl }] = places
    const source = from ? ['--from', from.name, '--from-url', fromUrl] : []
    const payload = trip.repair === 'none' ? [] : ['--payload', JSON.stringify(await typedByHand(trip))]
    const { code, err } = await millrace('retry', url, home.name, id, ...source, ...payload)
    if (code === 0 && err) trip.tell(err)
    return code === 0
  },

  async dashboard(trip) {
    const { home, from, id, places } = trip
    const { fetch, close } = dashboard({ backend: places[0].backend, authorize: () => true })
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
  if (repair === 'right' || !isJson || CODECS[homeCodec].name !== 'json') return repaired(payload)
  const { items } = await (from ?? home).peekPage({ state: from ? 'ready' : 'dead' })
  return repaired(CODECS.json.decode(items[0].bytes))
}

/** Lets one message fail, and fulfils with its delivery as the handler got it. */
async function failOnce({ home, other, wayOut, changesPayload }) {
  const seen: object[] = []
  const handle = (delivery) => {
    seen.push(fieldsOf(delivery))
    if (changesPayload && delivery.payload instanceof Uint8Array) delivery.payload.fill(7)
    else if (changesPayload) {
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

/** Says what a codec does with a payload. */
async function fateOf(payload, codec): Promise<'kept' | 'changed' | 'refused'> {
  try {
    const decoded = await codec.decode(await codec.encode(payload))
    return isDeepStrictEqual(structuredClone(decoded), structuredClone(payload)) ? 'kept' : 'changed'
  } catch {
    return 'refused'
  }
}

/** Says whether a letter has lost its stored payload. Only that, or a tool without the codec, excuses a refusal. */
function hasLostInput({ from, wayOut, schema, fate }): boolean {
  return Boolean(from) && ((wayOut === 'to' && schema === 'converts') || fate === 'changed')
}

function mayRefuse(trip): boolean {
  const { from, wayOut, wayBack, repair, fate, homeCodec, otherCodec } = trip
  const isTool = wayBack === 'command' || wayBack === 'dashboard'
  const [own, other] = [homeCodec, otherCodec].map((codec) => CODECS[codec].name)
  if (repair !== 'none' && isTool) return own !== 'json'
  if (wayBack === 'worker' && fate === 'refused') return trip.hasReachedNoWorker || repair === 'shown'
  if (wayBack === 'worker') return hasLostInput(trip)
  if (repair === 'shown') return trip.schema === 'converts'
  if (repair === 'right') return false
  const hasOwnFormat = other === own || (wayOut === 'all' && (other === 'bytes' || fate === 'refused'))
  return hasLostInput(trip) || (isTool && Boolean(from) && !hasOwnFormat)
}

async function play(trip): Promise<void> {
  const { home, other, id, key, priority, headers, payload, repair, warnings } = trip
  await home.enqueue(payload, { id, key, priority, headers })
  await expectState(home, id, 'ready')
  const first = await failOnce(trip)
  await expectState(home, id, 'dead')

  // A letter that the other queue refuses stays in its own queue.
  const isRouted = (await other.size()) === 1
  expect(isRouted).toBe(trip.wayOut === 'all' || (trip.wayOut === 'to' && trip.fate !== 'refused'))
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
    const isShownWrapping = repair !== 'none' && back.wayBack === 'worker' && trip.fate === 'refused'
    expect(isShownWrapping || hasLostInput(back), 'a warning has a cause').toBe(true)
  }
  await expectState(home, id, 'done')
}

let played = 0

/** `places` has the `backend` and the `url` of the first queue, and those of the other. */
export async function playTrip(trip, places): Promise<void> {
  const warnings: string[] = []
  const emit = vi.spyOn(process, 'emitWarning').mockImplementation(({ code, message }) => {
    if (code === 'MILLRACE_PAYLOAD_CHANGED') warnings.push(message)
  })
  const [{ backend }, { backend: otherBackend }] = places
  const schema = SCHEMAS[trip.schema]
  played += 1
  const home = new Queue(`orders-${played}`, { backend, codec: CODECS[trip.homeCodec], schema, maxDeliveries: 1 })
  const other = new Queue(`refused-${played}`, { backend: otherBackend, codec: CODECS[trip.otherCodec] })
  try {
    const fate = await fateOf(trip.payload, CODECS[trip.otherCodec])
    await play({ ...trip, places, fate, home, other, warnings })
  } finally {
    emit.mockRestore()
    for (const queue of [home, other]) await queue.remove({ force: true }).finally(() => queue.close({ graceMs: 0 }))
  }
}
