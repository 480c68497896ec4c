/**
 * Kills the process of `millrace upgrade` at one of three points: `node --import='kill-upgrade.mjs?kind=redis&point=0'`.
 *
 * The process kills itself, because on a busy machine a signal from the test could come after the upgrade has ended.
 */
const { searchParams } = new URL(import.meta.url)
const point = Number(searchParams.get('point'))
const kill = () => process.kill(process.pid, 'SIGKILL')

if (searchParams.get('kind') === 'sqlite') {
  // The upgrade is one transaction, and reports nothing on the way. These are its three steps.
  const step = ['RENAME TO millrace_old_', 'INSERT INTO millrace_messages', 'DROP TABLE millrace_old_'][point]
  const { prototype } = (await import('better-sqlite3')).default
  const { exec } = prototype
  prototype.exec = function (sql) {
    exec.call(this, sql)
    if (sql.includes(step)) kill()
    return this
  }
} else {
  // The command prints a line for each tenth. A turn later, its next request is on the way.
  let lines = 0
  process.stderr.write = () => {
    if (++lines === 2 + point) setImmediate(kill)
    return true
  }
}
