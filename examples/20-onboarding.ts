/** An onboarding as a durable function: a welcome, and a reminder if the user has not come back within three days. */
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { type Run, Workflow } from 'millrace/workflow'

const DAY = 86_400_000

/** The service sends one mail for each key. So a step that runs again after a crash sends no second mail. */
type SendMail = (user: string, text: string, idempotencyKey: string) => Promise<void>

/** The service is an argument, so that `crashSweep` can test the function with a fake. */
export function onboardWith(sendMail: SendMail): (run: Run, user: string) => Promise<void> {
  return async (run, user) => {
    await run.do('welcome', ({ id }) => sendMail(user, 'Welcome!', id))
    const project = await run.receive<string>('first project', { timeoutMs: 3 * DAY })
    await run.do('follow up', ({ id }) => sendMail(user, project ? `Tips for ${project}` : 'Need a hand?', id))
  }
}

// With SQLite or Redis as the backend, the process may end during the three days.
async function main(): Promise<void> {
  const onboard = onboardWith(async (user, text) => console.log(`to ${user}: ${text}`))
  const onboarding = new Workflow<string, void>('onboarding', { backend: memoryBackend() })
  const shutdown = new AbortController()
  void onboarding.runWorker(onboard, { signal: shutdown.signal, blockWhen: (error) => error instanceof TypeError })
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
