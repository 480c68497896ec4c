/** Runs one test file of the current folder: `node run-tests.mjs FILE REPORT`. The report has the failed tests, and all other errors. */
import { writeFileSync } from 'node:fs'
import { startVitest } from 'vitest/node'

const [file, report] = process.argv.slice(2)
const { state } = await startVitest('test', [file], { watch: false, reporters: ['dot'] })
const modules = state.getTestModules()
const testsThat = (result) => modules.flatMap(({ children }) => [...children.allTests(result)])

/** One test compiles many samples. Each error counts by itself, so that an exception hides no other. */
function breaksOf(test) {
  const [{ actual }] = test.result().errors
  return String(actual).match(/[\w.-]+\(\d+,\d+\): error TS.*/g) ?? test.fullName
}

const suites = modules.flatMap((module) => [module, ...module.children.allSuites()])
const errors = [...suites.flatMap((suite) => suite.errors()), ...state.getUnhandledErrors()]
const breaks = testsThat('failed').flatMap(breaksOf)
writeFileSync(
  report,
  JSON.stringify({ breaks, errors: errors.map(({ message }) => message), passed: testsThat('passed').length }),
)
process.exit(0)
