/**
 * Lists what keeps this process alive, such as servers and timers, in plain words. `shared-shutdown.ts` puts the list
 * into its warning that the process has not exited after a signal.
 */

/**
 * Display names for Node's resource types. Pipes and terminals are left out, because Node lists stdout and stderr among
 * them, which do not keep a process alive.
 */
const NOUNS: Readonly<Record<string, string>> = {
  TCPServerWrap: 'server',
  TCPSocketWrap: 'connection',
  UDPWrap: 'UDP socket',
  Timeout: 'timer',
  ProcessWrap: 'child process handle',
  MessagePort: 'message port',
  FSEventWrap: 'file watcher',
}

/**
 * Describes the open handles, for example as `['1 server', '2 connections']`. The list may be empty on runtimes other
 * than Node.
 */
export function listOpenHandles(): string[] {
  const types = process.getActiveResourcesInfo?.() ?? []
  const open = Object.entries(NOUNS).flatMap(([type, noun]) => {
    const count = types.filter((each) => each === type).length
    return count === 0 ? [] : `${count} ${noun}${count === 1 ? '' : 's'}`
  })
  // The IPC channel to the parent keeps the process alive only while there is a `message` or `disconnect` listener.
  const hearsParent = process.connected && process.listenerCount('message') + process.listenerCount('disconnect') > 0
  return hearsParent ? [...open, 'the channel to the parent process, as under node:cluster'] : open
}
