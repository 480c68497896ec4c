/** The dashboard's routes that list the schedules of a store, pause or resume a schedule, and run one now. */

import type { Enqueued } from '../../../contract/api/queue.ts'
import { describeValue, InvalidOptionError } from '../../../contract/errors/errors.ts'
import { SCHEDULES } from '../../../contract/reserved/names.ts'
import { headlineOf } from '../../../diagnosis/errors.ts'
import { type ListedSchedule, Schedules } from '../../../workflow/index.ts'
import { Refusal } from '../../errors.ts'
import type { Resumed, ScheduleList } from '../answers.ts'
import type { RouteContext } from '../route.ts'
import { answerOfResume } from './pauses.ts'
import { noteCounts, readsOf } from './shared-reads.ts'

type Row = ScheduleList['schedules'][number]

/** The number of schedules in the list. With more, the response has `hasMore`. @limit The dashboard */
const MAX_SCHEDULES = 1_000
const MAX_OWNERS = 100

export function listSchedules(context: RouteContext): Promise<ScheduleList> {
  return readsOf(context).follow(context, 'schedules', async (signal) => {
    const owners = await Schedules.names(context.backend)
    const schedules: Row[] = []
    const checks: (() => Promise<boolean>)[] = []
    for (const owner of owners.slice(0, MAX_OWNERS)) {
      const limit = MAX_SCHEDULES + 1 - schedules.length
      if (limit === 0) break
      checks.push(await noteCounts(context, SCHEDULES + owner))
      const listed = await onSchedules({ ...context, signal }, owner, (each) => each.list({ limit }))
      schedules.push(...listed.map((schedule) => ({ owner, ...shortened(schedule) })))
    }
    const hasMore = schedules.length > MAX_SCHEDULES || owners.length > MAX_OWNERS
    return {
      answer: { schedules: schedules.slice(0, MAX_SCHEDULES), ...(hasMore && { hasMore }) },
      hasChanged: async () => (await Promise.all(checks.map((check) => check()))).includes(true),
    }
  })
}

/** Converts a schedule to a list row. Like every listing, it omits the headers, and shortens the error. */
function shortened({
  options: { headers: _, ...options },
  lastError,
  ...schedule
}: ListedSchedule): Omit<Row, 'owner'> {
  const nextAt = Number.isFinite(schedule.nextAt) ? schedule.nextAt : null
  return { ...schedule, options, nextAt, lastError: lastError && headlineOf(lastError) }
}

export function runNow(context: RouteContext, { name, after }: { name: string; after?: number }): Promise<Enqueued> {
  return change(context, name, (schedules) => schedules.runNow(name, { after }))
}

export async function pauseSchedule(context: RouteContext, { name }: { name: string }): Promise<{ paused: true }> {
  await change(context, name, (schedules) => schedules.pause(name))
  return { paused: true }
}

export async function resumeSchedule(
  context: RouteContext,
  { name, pausedAt }: { name: string; pausedAt?: number },
): Promise<Resumed> {
  return answerOfResume(await change(context, name, (schedules) => schedules.resumeUnlessPausedAgain(name, pausedAt)))
}

async function change<R>(context: RouteContext, name: string, work: (schedules: Schedules) => Promise<R>): Promise<R> {
  try {
    return await onSchedules({ backend: context.backend }, context.name, work)
  } catch (error) {
    if (!(error instanceof InvalidOptionError && /^schedules? name$/.test(error.field))) throw error
    throw new Refusal('NOT_FOUND', `the store has no schedule ${describeValue(name)} of ${describeValue(context.name)}`)
  }
}

/**
 * Opens a `Schedules`, runs `work` on it, and closes it. An abort closes it early, which stops a listing at its next
 * read.
 */
async function onSchedules<R>(
  { backend, signal }: Pick<RouteContext, 'backend'> & { readonly signal?: AbortSignal },
  owner: string,
  work: (schedules: Schedules) => Promise<R>,
): Promise<R> {
  signal?.throwIfAborted()
  const schedules = new Schedules(owner, { backend })
  const close = () => schedules.close()
  signal?.addEventListener('abort', close)
  try {
    return await work(schedules)
  } finally {
    signal?.removeEventListener('abort', close)
    await close()
  }
}
