import { describe, expect, it } from 'vitest'
import type { NewMessage, SettleCommand } from '../../../src/contract/driver.js'
import * as requests from '../../../src/sources/redis/calls/requests.js'

const PLAIN: NewMessage = { id: 'a', bytes: Buffer.from('1'), priority: 0, delayMs: 0 }
const ACK: SettleCommand = { kind: 'ack', id: 'a', token: `1:${'0'.repeat(14)}-session\tconsumer\n` }

describe('the fast path', () => {
  it('takes messages with only a payload, and acks without a result', () => {
    expect(requests.enqueue([PLAIN, { ...PLAIN, id: 'b', ifExists: 'keep' }]).verb).toBe('fast_enqueue')
    expect(requests.plainAcks([ACK], 'session')?.verb).toBe('fast_ack')
  })

  it.each([{ colour: 'red' }, { colour: 0 }, { ifExists: 'later' }])(
    'leaves a message with an option that it does not know to the general path, which gets it: %j',
    (option) => {
      const { verb, args } = requests.enqueue([PLAIN, { ...PLAIN, id: 'b', ...option } as NewMessage])
      expect(verb).toBe('enqueue')
      expect(JSON.parse(args[0] as string).batch).toMatchObject([{ id: 'a' }, { id: 'b', ...option }])
    },
  )

  it('leaves an ack with a field that it does not know to the general path', () => {
    expect(requests.plainAcks([{ ...ACK, colour: 'red' } as SettleCommand], 'session')).toBeUndefined()
  })
})
