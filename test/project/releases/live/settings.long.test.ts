/** Processes of the last release and of today agree on whether the code or `configure` has changed a setting last. */
import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { onDriver } from '../../../../src/diagnosis/open.ts'
import { KINDS, startStores } from '../../../support/releases/stores/stores.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { Process } from './process.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })

const [REJECT, DROP] = [{ limits: { whenFull: 'reject' } }, { limits: { whenFull: 'dropOldest' } }] as const

it.each([...KINDS, 'postgres'] as const)('on %s, only a deploy undoes a configure', async (kind) => {
  const store = empty(kind)
  const [oldCode, oldOperator, backend] = [new Process(NEWEST, store), new Process(NEWEST, store), store.backend()]
  const open = (name: string, options = {}) => new Queue(name, { backend, onWarning() {}, ...options })
  async function whenFullAfterStart(name: string): Promise<string> {
    await open(name, REJECT).stats()
    return (await onDriver(backend, name, (driver) => driver.settings({}))).limits.whenFull
  }

  await oldCode.ask('add', 'upgraded', [['a']], REJECT)
  await oldOperator.ask('call', 'upgraded', 'configure', DROP)
  expect(await whenFullAfterStart('upgraded')).toBe('dropOldest')

  await open('rolled back', REJECT).stats()
  await oldOperator.ask('call', 'rolled back', 'configure', { maxDeliveries: 3 })
  await open('rolled back').configure(DROP)
  await oldCode.ask('add', 'rolled back', [['a']], REJECT)
  expect(await whenFullAfterStart('rolled back')).toBe('dropOldest')

  await open('deployed').configure(DROP)
  await oldOperator.ask('call', 'deployed', 'configure', { maxDeliveries: 3 })
  expect(await whenFullAfterStart('deployed')).toBe('reject')
})
