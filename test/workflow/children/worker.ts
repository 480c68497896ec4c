/** `worker URL LOG`: works on the app until it is killed. Appends each attempt of a step to the log, and reports its progress. */
import { appendFileSync } from 'node:fs'
import { openApp } from './app.ts'

const [url = '', log = ''] = process.argv.slice(2)
let steps = 0
const working = openApp(url).work((begun) => {
  appendFileSync(log, `${JSON.stringify(begun)}\n`)
  steps += 1
  process.send?.(steps)
})
await Promise.all(working)
