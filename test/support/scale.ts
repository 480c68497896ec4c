/** `MILLRACE_SCALE=10` gives random tests ten times the seeds, and deep queues ten times the messages. It adds no case. */
const text = process.env['MILLRACE_SCALE'] || '1'
if (!/^[1-9]\d*$/.test(text)) throw new Error(`MILLRACE_SCALE must be a whole number from 1 on, and is "${text}"`)

/** Multiplies a number of seeds or a size. */
export function scaled(count: number): number {
  return count * Number(text)
}
