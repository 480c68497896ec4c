/**
 * Says in a user's words what keeps this process alive.
 */

/** Pipes and terminals are missing, because Node also lists stdout and stderr, which keep no process alive. */
const NOUNS: Readonly<Record<string, string>> = {
  TCPServerWrap: 'server',
  TCPSocketWrap: 'connection',
  UDPWrap: 'UDP socket',
  Timeout: 'timer',
  ProcessWrap: 'child process handle',
  MessagePort: 'message port',
  FSEventWrap: 'file watcher',
}

/** For example, `['1 server', '2 connections']`. Other runtimes than Node may list nothing. */
export function listOpenHandles(): string[] {
  const types = process.getActiveResourcesInfo?.() ?? []
  const open = Object.entries(NOUNS).flatMap(([type, noun]) => {
    const count = types.filter((each) => each === type).length
    return count === 0 ? [] : `${count} ${noun}${count === 1 ? '' : 's'}`
  })
  // The channel keeps the process alive only while it has such a listener.
  const hearsParent = process.connected && process.listenerCount('message') + process.listenerCount('disconnect') > 0
  return hearsParent ? [...open, 'the channel to the parent process, as under node:cluster'] : open
}
