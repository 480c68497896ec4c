/**
 * The notes at the end of `--help`. They explain behaviour that does not fit in the one-line description of a
 * subcommand or an option.
 */
import type { Command } from 'commander'
import { MEMORY } from './store.ts'

const OF_ALL = `A group of a topic is the queue @topic/TOPIC/GROUP. If a queue and a workflow
have one name, @workflow/NAME means the workflow. Write -- before an id that is
spelled like an option.

--json prints exact values. Other output quotes names for the shell, escapes
control characters, and shows the password of a URL as PASSWORD.

The exit code is 1 after an error, for an unknown id, if a retry, send or post
came too late, and if you answer no. Findings do not change the exit code.`

const OF_VERB: Readonly<Record<string, string>> = {
  status: `If a message is ready or claimed, status watches the queue for 2 s. --watch also
survives an outage. The table ends at the first blank line, and no later line
begins with the name of a queue.`,
  serve: `Programs send the key as Authorization: Bearer KEY. Each start generates a new
key, unless MILLRACE_KEY has one of at least 8 characters. The server has no
TLS. While the store is down, the server responds with 503, and says so on
stderr.

The URL ${MEMORY} starts an in-memory store for experiments. A SQLite file must
exist.`,
  dead: `--requeue and --purge count the dead letters, ask for confirmation, and then
change exactly those. --requeue stops and fails when the queue is full. Both fail
if the text of --error matches no whole error group, but appears inside other
errors. Use --contains to match a part of an error.`,
  retry: `A delayed, claimed or dead message becomes ready now. A failed run resumes at
its failed step, or repeats its failed undos. A blocked run is replayed. In an
open run, the messages of run.step and run.map become ready now. The retry delay
of a run.do is not shortened. The command asks for confirmation before it takes
a message away from a running handler.

--from names the queue to which deadLetter({ to }) has moved the message. The
exit code is 1 if a dead letter stays there. --payload needs the codec json.`,
  enqueue: `The codec of the queue must be json. Lines keep their order, and numbers keep
their digits. An import stops at a bad line or a full queue, and prints the
--from-line to continue with. After a store outage it also prints an --id to
pass again, so that no line is stored twice.`,
  copy: `Stop all processes of the service first. The copy never changes the source, and
compares both stores at its end. After a kill or an error, run the same command
again. The exit code 0 says that the target is complete.

No limit of a queue refuses or drops a copied message. The retention of dead
letters applies again after the comparison. The message of a killed worker
loses an attempt, as it would on the source. With ageing, Redis may swap two
messages of different priorities that have the same position.

To tell whether two URLs name one store, the copy may create an empty queue in
the target, look for it in the source, and remove it.`,
  purge: 'Messages that arrive while the confirmation prompt is open are deleted too.',
  configure: `The value none removes a limit. Your change survives restarts, until a
deploy gives that setting a new value in new Queue(). A workflow takes
--per-key, --rate and --max-running, which then count its runs.`,
  'key-limits': `Limits that you leave out stay as they are. The value none gives the key the
same limit as other keys again. A change applies to all workers and to the
backlog. --rate-limit takes effect within five seconds, and needs limitsFrom in
your code.`,
  timeline: `Without --from, the page shows the open step, the failed step, or the last one.
The table shortens long values, and --json does not.`,
  failed: `--error needs the whole text of a group. --retry skips child runs, undone runs,
and the runs that fail while the confirmation prompt is open. A retried run
shows as failed until a worker picks it up.`,
  'run-now': 'The regular occurrences of the schedule are not affected.',
}

export function addNotes(program: Command): void {
  program.addHelpText('after', `\n${OF_ALL}`)
  for (const verb of program.commands) {
    const note = OF_VERB[verb.name()]
    if (note) verb.addHelpText('after', `\n${note}`)
  }
}
