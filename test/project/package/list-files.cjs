/** With `node --require`, prints the files of code that the program has loaded. They are the last line of its output, as JSON. */
const { writeSync } = require('node:fs')
const { Session } = require('node:inspector')
const { fileURLToPath } = require('node:url')

const files = new Set()
const session = new Session()
session.connect()
session.post('Debugger.enable')
session.on('Debugger.scriptParsed', ({ params: { url } }) => {
  if (/^file:.*\.[cm]?js$/.test(url)) files.add(fileURLToPath(url))
})
process.on('exit', () => writeSync(1, `\n${JSON.stringify([...files])}`))
