/** Runs `millrace serve URL`, pushes a message, and prints what the server shows and how it ends: `serving URL`. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'

const command = ['node_modules/.bin/millrace', 'serve', process.argv[2], '--port', '0']
const server = spawn(process.execPath, command, { stdio: ['ignore', 'pipe', 'inherit'] })
const exited = once(server, 'exit')
try {
  const { origin, hash } = new URL(String(await Promise.race([once(server.stdout, 'data'), exited])))
  const headers = { authorization: `Bearer ${hash.slice('#key='.length)}` }
  await fetch(`${origin}/queues/served/push`, { method: 'POST', headers, body: '{"payload": 1}' })
  for (const path of ['/', '/page.js', '/metrics', '/queues/served/stats'])
    console.log((await fetch(origin + path, { headers })).status)
  const stream = await fetch(`${origin}/queues/served/stream`, { headers })
  server.kill('SIGTERM')
  console.log((await stream.text()).match(/event: end/)?.[0], await exited)
} finally {
  server.kill('SIGKILL')
}
