/**
 * Reads the call stack, whichever limit and format the application has chosen for its errors.
 */

const MAX_CALL_SITE_FRAMES = 50
const FRAMES_TO_RACE = 7

/** Where in the code a call stands: its frames, the innermost first. Call sites compare only within one process. */
export type CallSite = readonly Frame[]

interface Frame {
  readonly at: string
  readonly isAsync: boolean
  /** In the frame of a `Promise.all`, `allSettled` or `any`: the index of the member that makes the call. */
  readonly branch: number | null
}

function readStack(maxFrames: number): NodeJS.CallSite[] {
  const { stackTraceLimit, prepareStackTrace } = Error
  Reflect.set(Error, 'stackTraceLimit', maxFrames)
  Reflect.set(Error, 'prepareStackTrace', (_: Error, frames: NodeJS.CallSite[]) => frames)
  const { stack } = new Error()
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit)
  Reflect.set(Error, 'prepareStackTrace', prepareStackTrace)
  return Array.isArray(stack) ? stack : []
}

/** Whether `Promise.race` or `Promise.any` has called the `then` for which a promise hook is at work. */
export function isCalledByRace(): boolean {
  return readStack(FRAMES_TO_RACE).some(
    (frame) => !frame.isAsync() && !frame.getLineNumber() && ['race', 'any'].includes(frame.getFunctionName() ?? ''),
  )
}

export function readCallSite(): CallSite {
  return readStack(MAX_CALL_SITE_FRAMES)
    .filter((frame) => (frame.getLineNumber() ? !frame.getFileName()?.startsWith('node:') : frame.isAsync()))
    .map((frame) => ({
      at: `${frame.getFileName()}:${frame.getLineNumber()}:${frame.getColumnNumber()}`,
      isAsync: frame.isAsync(),
      branch: frame.getPromiseIndex(),
    }))
}

/** An earlier `await` cuts a stack short, or turns its outer frames into async ones. So only the frames before that count. */
export function isSameCallSite(one: CallSite, other: CallSite): boolean {
  for (const [depth, { at, isAsync }] of one.entries()) {
    if (other[depth]?.isAsync !== isAsync) return true
    if (other[depth].at !== at) return false
  }
  return true
}

/** Whether two calls at the same call site come from different members of a `Promise.all`. */
export function isOtherBranch(one: CallSite, other: CallSite): boolean {
  return one.some(({ branch }, depth) => branch !== null && (other[depth]?.branch ?? branch) !== branch)
}
