import { deadLetter, drain, mergeMap, pipe, type Queue } from 'millrace'
import { quiet } from '../../pipelines.ts'

/** Lets each ready message fail, and moves it to another queue. */
export async function failAll(
  home: Queue,
  to: Queue,
  { errorOf = (_id: string) => 'no', lanes = 1, all = false } = {},
) {
  const fail = ({ id }) => Promise.reject(new Error(errorOf(id)))
  await drain(pipe(home.source(), deadLetter({ to, all, when: () => true }), mergeMap(fail, lanes)), quiet)
}

/** The headers that any producer could write. */
export function forged(queue: string, id: string, more = {}) {
  return { headers: { 'millrace-queue': queue, 'millrace-id': id, 'millrace-reason': 'no', ...more } }
}
