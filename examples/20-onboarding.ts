/** An onboarding as a durable function: a welcome, and a reminder if the user has not come back within three days. */
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { type Run, Workflow } from 'millrace/workflow'

const DAY = 86_400_000
const sendMail = async (user: string, text: string): Promise<void> => console.log(`to ${user}: ${text}`)

async function onboard(run: Run, user: string): Promise<void> {
  await run.do('welcome', () => sendMail(user, 'Welcome!'))
  const project = await run.receive<string>('first project', { timeoutMs: 3 * DAY })
  await run.do('follow up', () => sendMail(user, project ? `Tips for ${project}` : 'Need a hand?'))
}

// With SQLite or Redis as the backend, the process may end during the three days.
async function main(): Promise<void> {
  const onboarding = new Workflow<string, void>('onboarding', { backend: memoryBackend() })
  const shutdown = new AbortController()
  void onboarding.work(onboard, { signal: shutdown.signal, blockWhen: (error) => error instanceof TypeError })
  for (const user of ['Ada', 'Bob']) await onboarding.start(user, { id: user })
  await onboarding.post('Bob', 'first project', 'the bakery')
  await onboarding.outcome('Ada')
  shutdown.abort()
}

// Virtual time lets the three days pass at once.
await marbles(main, { maxFrames: 4 * DAY })

// Prints:
// to Ada: Welcome!
// to Bob: Welcome!
// to Bob: Tips for the bakery
// to Ada: Need a hand?
