/**
 * Reads and compares call sites from V8 stack traces. After `workflow.retry()`, the workflow function may take a
 * different path, so call sites are used to match its step calls and `run.uuid()` calls with those from before the
 * retry. `promises.ts` also uses the stack to recognise `Promise.race`. The application's `Error.stackTraceLimit` and
 * `prepareStackTrace` are overridden during each read.
 */

const MAX_CALL_SITE_FRAMES = 50
const FRAMES_TO_RACE = 7

/** The stack frames of a call, innermost first. Call sites can be compared only within one process. */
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

/** Whether the `then` call that triggered the current promise hook was made by `Promise.race` or `Promise.any`. */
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

/**
 * Whether two calls come from the same place in the code. An earlier `await` truncates a stack, or turns its outer
 * frames into async frames. So the comparison stops where the two stacks differ in that way.
 */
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
