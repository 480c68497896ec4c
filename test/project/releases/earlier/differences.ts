/** The tests of releases that fail on today's code, and stay so. Any other failure is a break, and must be fixed. */
import { WITH_CLOSURES } from '../../../support/releases/versions.js'
import { REWORDED } from './reworded.js'

interface Difference {
  /** For each release, a part of the title of each test. The compiler also checks a skipped type test, so list its error too. */
  readonly tests: Readonly<Record<string, readonly string[]>>
  readonly reason: string
  /** Words of the line in `docs/manual/upgrading.md` or `upgrading-older.md` that tells users. */
  readonly line: string
}

const MERGE_OF_SOURCES = 'merge checks its sources and their options'
const STAGE_WITHOUT_LANES = ['refuses the options {"timeoutMs":5}', 'refuses a missing branch, lanes without a number']
const LOAD_OF_TABS = 'is the same for ten tabs that poll out of phase'
const CURES_OF_A_STALL = [
  ...['filter', 'partition', 'map'].map((name) => `the warning for ${name} names what to take`),
  'waits for a second delivery gets a warning that names credit',
]
const DELAYS_THAT_ARE_NO_NUMBERS = ['a delay of NaN means at once', 'a delay of Infinity means at once']
const STRICT_PROGRESS = [
  'a refusal of the default codec names the option that helps',
  'is refused by name, and costs nothing else progress',
]

export const DIFFERENCES: readonly Difference[] = [
  {
    tests: Object.fromEntries(WITH_CLOSURES.map((release) => [release, ['and the outcome names that queue']])),
    reason: 'The test expects that outcome() calls a failed message done.',
    line: 'After a move to another backend, `outcome` returns',
  },
  {
    tests: { a66dfeb3: ['a routed letter can be forwarded back'] },
    reason: 'The test expects the order of letters that have lost their priority.',
    line: 'A dead letter that a worker forwards back',
  },
  {
    tests: {
      '9bc5c828': [
        'and get() shows it without a payload',
        'get() follows a message from its enqueue to its dead letter',
        'get() shows the outcome of a message that has ended',
        'get() finds the payload and the attempts in the history',
        'explain() says how a message ended',
      ],
    },
    reason: 'The tests compare the whole answer of get or explain, which have new fields.',
    line: 'Results gain fields',
  },
  {
    tests: { '9bc5c828': ['`perKey` and `ageing` exclude each other'] },
    reason: 'The test expects the refusal of a pair that now works.',
    line: 'accept an input that an earlier one refused',
  },
  {
    tests: { '9bc5c828': ['a queue that another version has written > is refused by'] },
    reason: 'The tests expect that the error names 5 as the highest format of Redis, which is now 6.',
    line: 'gets a `StoreVersionError` on Redis and etcd',
  },
  {
    tests: { '9bc5c828': ['a message for a queue in another slot > is refused', 'and the pipeline reports an error'] },
    reason: 'The tests expect a refusal, after which good messages ran again and died.',
    line: 'accept an input that an earlier one refused',
  },
  {
    tests: { '9bc5c828': ['a file that dies at max goes to the queue of deadLetter'] },
    reason: 'The test expects that `explain` calls a failed message done.',
    line: 'has moved to another backend',
  },
  {
    tests: { '55cebfad': ['a wait that times out throws, and takes no later value'] },
    reason: 'Programs of 0.5.0 rely on the later rule, so the earlier one is an option.',
    line: 'waits for one name again after a timeout',
  },
  {
    tests: {
      '55cebfad': [
        'a workflow refuses a setting,',
        'a run refuses a key for a child run',
        MERGE_OF_SOURCES,
        'refuses bad arguments, and names the field',
        'a long name, and options that a run does not have',
      ],
      '137cf761': [MERGE_OF_SOURCES, 'to have its tickets opened'],
      a25fca29: [...STAGE_WITHOUT_LANES, 'stages/types.test-d.ts(57,3): error TS2578'],
      '45f73e93': [
        ...STAGE_WITHOUT_LANES,
        'stages/types.test-d.ts(62,3): error TS2578',
        'get an error that shows the call mergeMap(handler, n',
      ],
      b358e522: ['the error says retryInPlace.times'],
    },
    reason: 'The test expects an error for an input that has got a meaning.',
    line: 'accept an input that an earlier one refused',
  },
  {
    tests: { '55cebfad': ['that stops while it tries a suspect run'] },
    reason:
      'The test waits for the call that marked a run after one crash. A run is now a suspect only after more crashes.',
    line: 'has a closure that kills its worker',
  },
  {
    tests: { '55cebfad': ['only millrace/workflow and the dashboard load the code of workflows'] },
    reason: 'The test kit loads that code too, for crashSweep.',
    line: 'load more of its own code',
  },
  {
    tests: { '137cf761': ['goes to the next wait, and only once', 'while no worker runs, leaves {"result":"yes"'] },
    reason: 'The test allows no warning. The late value still goes to the next wait, but the worker now warns of it.',
    line: 'Each version adds warnings',
  },
  {
    tests: { '55cebfad': [LOAD_OF_TABS], '137cf761': [LOAD_OF_TABS] },
    reason: 'The test counts the calls to the store, and the dashboard now also looks for the mark of a copy.',
    line: 'a few more reads',
  },
  {
    tests: { '55cebfad': ['finds a run whose record moves', 'reads names, runs and steps, and stores nothing'] },
    reason: 'The test names the calls to the driver. A listing of runs now uses the optional verb findHeads.',
    line: 'a few more reads',
  },
  {
    tests: Object.fromEntries(
      ['137cf761', 'a25fca29', '45f73e93', 'b358e522', 'd6b27d38', 'd4b738d4'].map((release) => [
        release,
        ['finds a run whose record moves'],
      ]),
    ),
    reason: 'The test counts the calls to the driver. The runs in an outage have their own part of the index.',
    line: 'a few more reads',
  },
  {
    tests: { '55cebfad': ['uses five more keys for limits on claims'] },
    reason: 'The test lists the keys of a queue on Redis, and the format has grown by two.',
    line: 'may use more keys under its prefix',
  },
  {
    tests: {
      a25fca29: [
        ...['bufferTime and concatMap', 'toArray', 'an endless stream', 'the operators behind handle'].flatMap((tail) =>
          ['source', 'both'].map((where) => `with the signal at the ${where} > a stop lets ${tail}`),
        ),
        'with the signal at the source > a stop warns if the grace ends first',
        'a subscriber gets the last results, and then the error of the signal',
        'the signal of one source still ends the flows that are merged with it',
      ],
    },
    reason: 'A flow that fails must not complete first. Otherwise an abort passes for the end of the work.',
    line: 'cut off the operators downstream of the handler',
  },
  {
    tests: { a25fca29: ['does not take a delivery in a long delay for dropped'] },
    reason: 'The delay outlasts the sweep, so the sweep has never seen the handler, and proves nothing.',
    line: 'fails if no message reaches the handler',
  },
  {
    tests: { a25fca29: ['reads a large message only as fast as it is saved'] },
    reason: 'The test counts the parts that are read ahead, and the next batch of each lane now fills meanwhile.',
    line: 'holds one more batch for each lane',
  },
  {
    tests: { a25fca29: ['keeps a split message while the lanes pause, and gives it back uncounted'] },
    reason: 'The test allows no warning, but the finished parts of that message must run again.',
    line: 'Each version adds warnings',
  },
  {
    tests: { a25fca29: ['the warning with an array of promises'] },
    reason: 'The test expects a warning of an early ack, and the ack is early no more.',
    line: 'The ack waits for an array of promises',
  },
  {
    tests: { '45f73e93': ['after a retry in place that finds the limit used up by its own failed call'] },
    reason: 'The test expects a poison message to circle for ever, with a warning. It now uses up its attempts.',
    line: 'whose retry in place always meets a `RetryAfter`',
  },
  {
    tests: { '45f73e93': ['fails all members with one call if the function returns [1]'] },
    reason: 'One missing row made dead letters of all good members of its batch.',
    line: 'runs again with fewer members',
  },
  {
    tests: { b358e522: ['keeps its position if maxReceiveCount has been raised since the start'] },
    reason: 'The test expects followers to use up a delivery at each failure of their head.',
    line: 'receives single messages after a failure',
  },
  {
    tests: { b358e522: ['a message is released three times at most'] },
    reason:
      'The test counts the repeats of a later call. That call now waits for the refused one, and runs less often.',
    line: 'runs fewer of them at once',
  },
  {
    tests: { b358e522: ['for the key of a rateLimit > in its lane after 10 releases'] },
    reason: 'The test expects a wait in the lane, which blocks the other keys of the limit.',
    line: 'whose retry in place always meets a `RetryAfter`',
  },
  {
    tests: {
      b358e522: [
        'a key is named > if its calls hang',
        'a key is named > if its batches hang',
        'a key is named > on a broker',
        'a key is named > if its parts wait after a 429',
      ],
    },
    reason: 'The tests expect the warning to advise a bulkhead.',
    line: 'Some warning and error messages have changed',
  },
  {
    tests: { b358e522: ['a key is named > if it fills a bulkhead'] },
    reason: 'The claims now skip that key, so it blocks no other.',
    line: 'workers share a backlog',
  },
  {
    tests: { b358e522: ['near the bound > '] },
    reason: 'The tests expect parts to wait although they fit into the queue.',
    line: 'at the bound of its target',
  },
  {
    tests: { d6b27d38: [', all rows run again', 'whose work changes its rows at their source'] },
    reason: 'The tests expect a split to start over after a stop, which made a mailing send all its mails again.',
    line: 'only a requeued dead letter starts from its beginning',
  },
  {
    tests: {
      d6b27d38: [
        'a key is named > if its calls hang',
        'the warning and the report give a handler the same name',
        'a backend that keeps no lengths of keys',
      ],
    },
    reason: 'The tests expect the words of a warning or an error. Codes and fields are unchanged.',
    line: 'Some warning and error messages have changed',
  },
  {
    tests: { d6b27d38: ['the rows of a file as they were, also late in the file'] },
    reason: 'The tests allow no warning. The saved rows are the same.',
    line: 'notices changes in the nested fields',
  },
  {
    tests: { d6b27d38: ['with two workers, the remedy in a'] },
    reason:
      'The tests expect an action that forces a probe. That needed a cooldown, by which one broken worker halted all others.',
    line: 'has no `remedy.action`',
  },
  {
    tests: {
      d6b27d38: ['with keys > repeat few paid calls upstream of', 'a step gives way to untried keys ever more rarely'],
    },
    reason:
      'The tests count the repeats of a stage. Each probe may now repeat that stage, but the repeats do not grow with the backlog.',
    line: 'so their stages may run again',
  },
  {
    tests: { d6b27d38: ['with a stage upstream of the service, waits out a long outage in its store'] },
    reason: 'The test names the place where a file waits. That file now keeps its finished stages in its lanes.',
    line: 'may stay in its worker',
  },
  {
    tests: { d6b27d38: ['uses more keys for limits on claims'] },
    reason: 'The test lists the keys of a queue on Redis, and the format has grown by one.',
    line: 'may use more keys under its prefix',
  },
  {
    tests: { d4b738d4: ['waits out a short outage without repeating the stage upstream'] },
    reason: 'The tests expect a restore of a changed payload, which also undid the writes of other code.',
    line: 'even a short outage runs the upstream stages again',
  },
  {
    tests: { d4b738d4: ['wait for maxMs if no other message shows that the service is up'] },
    reason: 'The test reads the first warning of a queue with one attempt.',
    line: 'Each version adds warnings',
  },
  {
    tests: { d4b738d4: ['the error names route.by'] },
    reason: 'The test expects the refusal of a text, which now names a field.',
    line: 'accept an input that an earlier one refused',
  },
  {
    tests: {
      d4b738d4: [
        'gets one probe for all workers',
        'while a waiting lane can probe for its key',
        'a message behind a probe is explained',
        'with keys > repeat few paid calls upstream of',
        'leave the backlog where it is',
        'a loop that reports its failures waits too',
      ],
    },
    reason: 'The tests expect a backlog to stay untried, which also held back the healthy jobs in that backlog.',
    line: 'each message of the backlog may get one call',
  },
  {
    tests: { d4b738d4: ['makes room in a full look-ahead', 'warns when that key fills the look-ahead'] },
    reason: 'The tests expect the small look-ahead of a new worker, which one hanging tenant could fill.',
    line: 'may hold 1,000 messages',
  },
  {
    tests: { d4b738d4: ['names the expected and the actual marbles'] },
    reason: 'The test expects the whole text of an error, which now also has two diagrams.',
    line: 'Some warning and error messages have changed',
  },
  {
    tests: { d4b738d4: ['etcd refuses a resumable split', 'on etcd > finds the pause of a key'] },
    reason:
      'The first test expects a refusal. The release skipped the second on etcd, where a queue without limits still has no cooldown.',
    line: 'accept an input that an earlier one refused',
  },
  {
    tests: { '9bc5c828': ['after all messages were released', 'an error downstream > releases the unsettled message'] },
    reason: 'The tests expect the release of a message after an uncaught throw, which ended each new worker.',
    line: 'An RxJS operator that throws for a delivery',
  },
  {
    tests: {
      '9bc5c828': [
        'stops every consumer in steps, and fails their streams',
        'does not tell a worker that a retried message is lost',
      ],
    },
    reason: 'The tests expect the whole text of an error or a warning.',
    line: 'Some warning and error messages have changed',
  },
  {
    tests: { '9bc5c828': ['still finishes its older calls, a 502 counts'] },
    reason: 'The test expects that good messages die in an outage that the release did not recognise.',
    line: 'The success of an older call no longer blames a message',
  },
  {
    tests: { '9bc5c828': ['messages of a paused key from the'] },
    reason: 'The test expects the whole sentence of a finding, which now names the other paused keys too.',
    line: 'Some warning and error messages have changed',
  },
  {
    tests: { '9bc5c828': ['the command turns the history on'] },
    reason: 'The test expects that peek refuses to search dead letters.',
    line: 'accept an input that an earlier one refused',
  },
  {
    tests: { '9bc5c828': [LOAD_OF_TABS] },
    reason: 'The test counts each request of the dashboard, which now looks for routed letters.',
    line: 'a few more reads',
  },
  {
    tests: { '9bc5c828': ['is refused at 501 keys only if it would change them'] },
    reason: 'The test expects a refusal, which stopped a service at its deploy.',
    line: 'accept an input that an earlier one refused',
  },
  {
    tests: { a66dfeb3: ['still misses a worker that has acked a letter'] },
    reason: 'The test expects that one ack shows a worker, but the take() of a person is an ack too.',
    line: 'A queue of routed dead letters needs ten acks',
  },
  {
    tests: Object.fromEntries(WITH_CLOSURES.map((release) => [release, REWORDED])),
    reason: 'The tests expect the old words of a warning or an error. Codes and fields are unchanged.',
    line: 'Some warning and error messages have changed',
  },
  {
    tests: Object.fromEntries(WITH_CLOSURES.map((release) => [release, CURES_OF_A_STALL])),
    reason: 'The tests expect a warning to list each cure. It now names the likeliest, and the page for the others.',
    line: 'Some warning and error messages have changed',
  },
  {
    tests: {
      bfeafa80: [
        'takes the rest of the wait off the time to live',
        'delivers the last of the messages that replace each other',
        'does not deliver a message that was cancelled during its delay',
        'keeps the delay of a message only if purge',
      ],
    },
    reason: 'The tests expect that an outage uses up a whole delay. A message now keeps the last 5 s of its delay.',
    line: 'may end up to 10 s late',
  },
  {
    tests: Object.fromEntries(WITH_CLOSURES.map((release) => [release, DELAYS_THAT_ARE_NO_NUMBERS])),
    reason: 'The tests expect that such a delay means at once, which used up all attempts in no time.',
    line: 'A retry delay that is not a finite number',
  },
  {
    tests: Object.fromEntries(WITH_CLOSURES.map((release) => [release, STRICT_PROGRESS])),
    reason: 'The tests expect that a Date in a progress throws, which could end the worker.',
    line: '`delivery.progress` no longer throws',
  },
  {
    tests: { dfe95eff: ['says why a message is where it is', 'names only ways that are tested here'] },
    reason: 'The tests expect the old words of `millrace why`, and of the comment of a warning.',
    line: 'Some warning and error messages have changed',
  },
  {
    tests: { dfe95eff: ['a killSignal during the drain starts no next step'] },
    reason:
      'The test expects a call in flight at its stop. But a handler now waits for the loop that reads its results.',
    line: 'A slow loop now holds the handler back',
  },
]
