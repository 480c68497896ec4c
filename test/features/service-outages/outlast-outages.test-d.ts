import { type Delivery, outlastOutages, type Queue } from 'millrace'
import { it } from 'vitest'

interface Job {
  readonly kind: string
}
declare const jobs: Queue<Job>

it('by declares the type of the stored payload, or casts it', async () => {
  await jobs.runWorker(() => {}, { outlastOutages: { by: ({ payload }: Delivery<Job>) => payload.kind } })
  await jobs.runWorker(() => {}, { outlastOutages: { by: ({ payload }) => (payload as { host: string }).host } })
  outlastOutages({ by: ({ payload }: Delivery<Job>) => payload.kind })
})
