/** Finds what a user has meant by an option that does not exist. */

/**
 * Each row has our names for one idea, the names of other libraries, and where the option belongs. The last is for an object that takes
 * none of our names.
 */
const KIN: readonly (readonly [ours: string, theirs: string, place: string])[] = [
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

/** The sentences that follow "there is no option". */
export function hintFor(name: string, known: readonly string[]): string {
  const isSpeltSo = (other: string): boolean => stemOf(other) === stemOf(name)
  const [ours = '', , place] = KIN.find(([ours, theirs]) => `${ours} ${theirs}`.split(' ').some(isSpeltSo)) ?? []
  const meant = known.find(isSpeltSo) ?? known.find((each) => ours.split(' ').includes(each))
  if (meant) return `Did you mean ${meant}${meant.endsWith('Ms') ? ', in milliseconds' : ''}?`
  const options = known.length > 0 ? `The options are ${known.join(', ')}` : 'It takes none'
  return place ? `${place}. ${options}` : options
}

/** `delay`, `delay_ms` and `delaySeconds` are all spelt as `delayMs`. */
function stemOf(name: string): string {
  return name
    .replace(/[-_]/g, '')
    .replace(/(ms|seconds)$/i, '')
    .toLowerCase()
}
