/** A client of SQS in memory, on the fake clock. It serves for the faults that no emulator has, and for counts that need exact times. */
import { brokerSource, type SqsOptions, sqs } from 'millrace/broker'
import { vi } from 'vitest'
import { pass } from '../support/fake-clock.ts'

const LATENCY_MS = 20

interface Stored {
  readonly id: number
  readonly group: string
  visibleAt: number
  deliveries: number
}

/** A queue with `count` messages. With `groups` it is a FIFO queue. Each call takes `LATENCY_MS`. */
export function fakeSqs(count: number, groups = 0) {
  const messages = new Map<number, Stored>()
  const redrive = { maxReceiveCount: Number.POSITIVE_INFINITY, moved: [] as number[] }
  let sent = 0
  const send = () => messages.set(sent, { id: sent, group: String(sent++ % groups), visibleAt: 0, deliveries: 0 })
  const isHidden = ({ visibleAt }: Stored) => visibleAt > Date.now()
  const hidden = () => [...messages.values()].filter(isHidden)
  while (sent < count) send()

  /** As on SQS, an answer takes all that it can from one group, and only a hidden first message locks a group. */
  function unlocked(): Stored[] {
    const byGroup = new Map<string, Stored[]>()
    for (const message of messages.values()) {
      if (message.deliveries >= redrive.maxReceiveCount && !isHidden(message)) {
        messages.delete(message.id)
        redrive.moved.push(message.id)
      } else if (!byGroup.get(message.group)?.push(message)) byGroup.set(message.group, [message])
    }
    return [...byGroup.values()].filter(([first]) => groups === 0 || !isHidden(first)).flat()
  }

  function claim({ MaxNumberOfMessages, VisibilityTimeout }) {
    const ready = unlocked().filter((message) => !isHidden(message))
    return ready.slice(0, MaxNumberOfMessages).map((message) => {
      const id = String(message.id)
      message.visibleAt = Date.now() + 1_000 * VisibilityTimeout
      const Attributes = { ApproximateReceiveCount: String(++message.deliveries), MessageGroupId: message.group }
      return { MessageId: id, ReceiptHandle: `${id} ${message.deliveries}`, Body: id, Attributes }
    })
  }

  async function receive(input) {
    const endsAt = Date.now() + 1_000 * input.WaitTimeSeconds
    let Messages = claim(input)
    for (; Messages.length === 0 && Date.now() < endsAt; Messages = claim(input)) await pass(LATENCY_MS)
    await pass(LATENCY_MS)
    return { Messages }
  }

  /** Returns the code with which the entry of this message fails, if it should. */
  const faultOf = vi.fn((_id: number): string | undefined => undefined)
  const forEntries =
    (change: (message: Stored, seconds: number) => unknown) =>
    async ({ Entries }) => {
      await pass(LATENCY_MS)
      const Failed = Entries.flatMap(({ Id, ReceiptHandle, VisibilityTimeout }) => {
        const [id, deliveries] = ReceiptHandle.split(' ').map(Number)
        const message = messages.get(id)
        const Code = message?.deliveries === deliveries && isHidden(message) ? faultOf(id) : 'ReceiptHandleIsInvalid'
        if (!Code) change(message, VisibilityTimeout)
        return Code ? [{ Id, Code }] : []
      })
      return Failed.length > 0 ? { Failed } : {}
    }
  const client = {
    receiveMessage: vi.fn(receive),
    deleteMessageBatch: vi.fn(forEntries(({ id }) => messages.delete(id))),
    changeMessageVisibilityBatch: vi.fn(
      forEntries((message, seconds) => {
        message.visibleAt = Date.now() + 1_000 * seconds
      }),
    ),
  }
  const url = groups > 0 ? 'queue.fifo' : 'queue'
  const source = (options = {}, ofAdapter: SqsOptions = {}) =>
    brokerSource<number>('queue', sqs(client, url, ofAdapter), options)
  const receives = () => client.receiveMessage.mock.calls.length
  const deletes = () => client.deleteMessageBatch.mock.calls.length
  return { client, messages, redrive, faultOf, hidden, send, receive, source, receives, deletes }
}
