/**
 * Suggests the right option when a user passes an unknown one, such as a misspelling or a BullMQ name like `jobId`.
 * `checkOptions` appends the suggestion to its error.
 */

/**
 * Related option names. Each row has Millrace's names for one concept, other libraries' names for it, and advice on
 * where the option belongs. The advice is shown if the options object accepts none of Millrace's names.
 */
const RELATED_OPTIONS: readonly (readonly [ours: string, theirs: string, place: string])[] = [
  [
    'maxDeliveries attempts times',
    'maxAttempts retries maxRetries retryLimit',
    "Set the queue's maxDeliveries, or the worker's retry: { attempts }",
  ],
  ['retry baseMs', 'backoff retryDelay retryBackoff', 'Put retryLater({ baseMs }) before the handler'],
  ['deadLetter to', 'deadLetters deadLetterQueue dlq', 'Put deadLetter({ to }) before the handler'],
  ['ageing', 'aging priorityAging priorityAgeing', "Set the queue's ageing: { stepMs }"],
  ['runAt delayMs', 'startAfter', 'Pass delayMs or runAt to enqueue'],
  ['id', 'jobId jobKey singletonKey deduplication', 'Pass an id to enqueue'],
  ['concurrency', 'teamSize localConcurrency', 'Write mergeMap(handler, concurrency)'],
  ['timeoutMs', 'expireInSeconds', 'Write mergeMap(handler, { concurrency, timeoutMs })'],
  ['leaseMs', 'lockDuration visibilityTimeout', "Set the queue's leaseMs"],
  ['rate', 'limiter', "Set the queue's rate: { limit, perMs }"],
  ['retention', 'removeOnComplete removeOnFail', "Set the queue's retention"],
  ['', 'debounce', "Pass { id, ifExists: 'again', delayMs } to enqueue"],
  ['key', 'tenant groupId', 'Pass a key to enqueue. peekPage({ state, key }) lists and counts its messages'],
  ['storeResult', 'keepResult', 'Write mergeMap(handler, { concurrency, storeResult })'],
  [
    '',
    'strategy priorities weights',
    'To prefer a source, write merge([[source, { priority }], other]), or give it a weight',
  ],
  ['', 'compensate compensation undo', 'Call run.undo after the step'],
  ['ifExists', 'replace jobKeyMode', 'Pass ifExists to enqueue'],
  [
    '',
    'transaction trx tx db',
    'To join a transaction, call a method such as enqueueWithin or cancelWithin on PostgreSQL, or enqueueIn or cancelIn on SQLite',
  ],
  ['backend', 'connection', 'Give the queue a backend'],
]

/** Returns the advice that follows "there is no option …" in the error. `known` lists the valid option names. */
export function hintFor(name: string, known: readonly string[]): string {
  const isSpeltSo = (other: string): boolean => stemOf(other) === stemOf(name)
  const [ours = '', , place] =
    RELATED_OPTIONS.find(([ours, theirs]) => `${ours} ${theirs}`.split(' ').some(isSpeltSo)) ?? []
  const meant = known.find(isSpeltSo) ?? known.find((each) => ours.split(' ').includes(each))
  if (meant) return `Did you mean ${meant}${meant.endsWith('Ms') ? ', in milliseconds' : ''}?`
  const options = known.length > 0 ? `The options are ${known.join(', ')}` : 'It takes none'
  return place ? `${place}. ${options}` : options
}

/** Normalises an option name for comparison, so that `delay`, `delay_ms` and `delaySeconds` all match `delayMs`. */
function stemOf(name: string): string {
  return name
    .replace(/[-_]/g, '')
    .replace(/(ms|seconds)$/i, '')
    .toLowerCase()
}
