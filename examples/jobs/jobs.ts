/** An application's jobs on one queue: mails, a report that must run at most once, and videos that take hours. */
import {
  type Backend,
  type Delivery,
  type Enqueued,
  type FailureOf,
  mergeMap,
  type PageState,
  pipe,
  Queue,
  type RunWorkerOptions,
  retryLater,
  route,
  runWorker,
  type Summary,
} from 'millrace'
import type { Rows } from './rows.ts'

type Mail = { kind: 'mail'; row: number; to: string }
type Report = { kind: 'report'; row: number; month: string }
type Video = { kind: 'video'; row: number; scenes: number }
export type Job = Mail | Report | Video

export interface Services {
  sendMail(to: string, signal: AbortSignal): Promise<void>
  sendReport(month: string, signal: AbortSignal): Promise<void>
  encodeScene(row: number, scene: number, signal: AbortSignal): Promise<void>
}

const MINUTE_MS = 60_000

export function openJobs(backend: Backend): Queue<Job> {
  return new Queue('jobs', {
    backend,
    perKey: {},
    history: {}, // keeps finished jobs, with their results
    waitForStoreMs: 60 * MINUTE_MS, // `addJob` outlasts a restart of the store
  })
}

/**
 * With the kind as its key, a mail need not wait behind a backlog of videos. The price is that each step keeps some lanes free for
 * other keys, so two lanes encode one video at a time.
 */
export function addJob(jobs: Queue<Job>, job: Job): Promise<Enqueued> {
  return jobs.enqueue(job, { id: `${job.kind}-${job.row}`, key: job.kind })
}

/** Reads ten jobs of a state for an admin's list. Pass the `next` of one page as `after` to get the following page. */
export async function listJobs(jobs: Queue<Job>, state: PageState, after?: string): Promise<object> {
  const { items, total, next } = await jobs.peekPage({ state, limit: 10, after })
  return { jobs: items.map(({ id, payload, enqueuedAt }) => ({ id, payload, enqueuedAt })), total, next }
}

export function runJobs(
  jobs: Queue<Job>,
  rows: Rows,
  services: Services,
  options?: RunWorkerOptions,
): Promise<Summary> {
  const mail = ({ payload, signal }: Delivery<Mail>) => services.sendMail(payload.to, signal)

  /** A deploy or a crash delivers the report again, and only the row knows whether the report had begun. */
  async function report({ payload, signal }: Delivery<Report>): Promise<void> {
    if (!rows.begin(payload.row)) throw new Error('the report was interrupted, and may have been sent')
    await services.sendReport(payload.month, signal)
  }

  /** After a deploy or a failure, the next worker begins at the stored cursor. */
  async function video(delivery: Delivery<Video>): Promise<string> {
    const { payload, cursor, signal } = delivery
    for (let scene = Number(cursor ?? 0); scene < payload.scenes; scene += 1) {
      delivery.progress({ done: scene, total: payload.scenes })
      await services.encodeScene(payload.row, scene, signal)
      delivery.advance(scene + 1)
    }
    return `video-${payload.row}.mp4`
  }

  function onFailure({ payload, error, next }: FailureOf<Job>): void {
    if (next === 'dead-letter') rows.markFailed(payload.row, error)
  }

  const flow = pipe(
    jobs.source(),
    retryLater<Job>({ attempts: ({ payload }) => ({ mail: 12, report: 1, video: 3 })[payload.kind] }),
    route('kind', {
      mail: mergeMap(mail, { concurrency: 8, timeoutMs: 30_000 }),
      report: mergeMap(report, { concurrency: 2, timeoutMs: MINUTE_MS }),
      video: (videos) =>
        pipe(
          videos,
          retryLater({ delayMs: 10 * MINUTE_MS }),
          mergeMap(video, { concurrency: 2, timeoutMs: 240 * MINUTE_MS }),
        ),
    }),
  )
  return runWorker(flow, { onFailure, ...options })
}
