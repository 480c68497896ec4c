/** The stores without a clock of their own, after the host has slept. */
import { describe, expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'

const program = await bundled(new URL('children/sleeper.ts', import.meta.url))

describe('after a sleep of eight hours', () => {
  it.for([
    ['memory', [8, 8]],
    ['etcd', [0, 0]],
  ])(
    'a delay of one has ended, each lease has kept its rest, and only etcd follows a jump back: %s',
    async ([kind, hours], { onTestFinished }) => {
      const server = kind === 'etcd' ? await startEtcd() : undefined
      onTestFinished(() => server?.stop())
      const child = new Child(program, server ? [server.url] : [])
      expect(await child.hear()).toEqual({ woken: 'delayed', acks: ['settled', 'settled'], returned: 2, hours })
    },
  )
})
