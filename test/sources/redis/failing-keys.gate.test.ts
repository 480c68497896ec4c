import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { HOUR_MS, outage } from '../../../conformance/driver/outage-marks.ts'
import { range } from '../../../conformance/wait.ts'
import { readStoredKeys } from '../../../src/diagnosis/failing-keys.ts'
import { describeKeyList } from '../../../src/diagnosis/words.ts'
import { DriverClient } from '../../support/driver-client.ts'
import { backendOn, freshServer } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

it('a count of failing keys says "at least" when Redis has stopped counting', async () => {
  const backend = backendOn((await freshServer()).url)
  const [queue, worker] = [new Queue('hooks', { backend, perKey: {} }), new DriverClient(backend, 'hooks')]
  const end = outage(HOUR_MS, 1, 1, { error: 'refused', isNew: true, probeMs: HOUR_MS })
  const texts: string[] = []
  for (const round of range(7)) {
    await queue.enqueueAll(range(1_000).map((n) => ({ payload: n, key: `${round}/${n}` })))
    const commands = (await worker.claim(1_000)).map(({ id, token }) => ({ ...end, id, token }))
    await worker.driver.settle(commands, worker.token())
    texts.push(describeKeyList(await readStoredKeys(worker.driver)))
  }
  expect(texts[3]).toBe('The oldest 20 of 4,000')
  expect(texts[6]).toMatch(/^20 of at least 5,\d{3}$/)
})
