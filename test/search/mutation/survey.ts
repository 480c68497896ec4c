/** Runs each test once without a mutant, to learn its cost and the mutants that it reaches. */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { needsServer } from '../../support/missing-servers.ts'
import type { Mutant } from './mutants.ts'
import type { Passed } from './runner.ts'
import type { Worker } from './worker.ts'

/** The tests of the gate that are about pipelines. The others would only make each survivor slower. */
const TESTS =
  /^test\/(operators|sinks|engine|features(?!\/service-outages\/workflows|\/cancellation\/matrix)|marbles|broker|otel|queue|project\/house\/operators|diagnosis\/pipelines|sources\/conformance\/memory)[^.]*(\.gate)?\.test\.ts$/
const CACHE = '.cache/mutation'

export interface Test extends Passed {
  readonly file: string
}

export function filesIn(folder: string): string[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path}`)
  return paths.filter((path) => path.endsWith('.ts') && !path.includes('node_modules')).sort()
}

/** Returns the tests that reach each mutant, by its id. Reuses the survey of a test file until it, a helper or `src` changes. */
export async function survey(worker: Worker, mutants: readonly Mutant[]): Promise<Test[][]> {
  const files = [...filesIn('src'), ...filesIn('test')]
  const shared = createHash('sha256').update(JSON.stringify(mutants))
  for (const file of files) if (!/\.test\.ts$|^test\/search\/mutation/.test(file)) shared.update(readFileSync(file))
  const reaching = mutants.map((): Test[] => [])
  mkdirSync(CACHE, { recursive: true })
  for (const file of files.filter((file) => TESTS.test(file) && !needsServer(file))) {
    const path = `${CACHE}/${shared.copy().update(file).update(readFileSync(file)).digest('hex')}.json`
    if (!existsSync(path)) writeFileSync(path, JSON.stringify(await surveyFile(worker, file)))
    for (const test of JSON.parse(readFileSync(path, 'utf8')) as Test[])
      for (const id of test.reached) reaching[id]?.push(test)
  }
  return reaching
}

async function surveyFile(worker: Worker, file: string): Promise<Test[]> {
  console.error(`surveying ${file}`)
  const reply = await worker.play({ file })
  if (!reply || reply.failure)
    throw new Error(`${file} fails without a mutant: ${reply?.failure?.message ?? 'no answer'}`)
  return reply.passed.map((test) => ({ ...test, file }))
}

/** A test is near if it reaches code around the mutant that few other tests reach. Of two such tests, the quicker comes first. */
export function nearestFirst(mutant: Mutant, mutants: readonly Mutant[], reaching: readonly Test[][]): Test[] {
  const nearness = new Map<Test, number>()
  for (const { id, line } of mutants.filter(({ file }) => file === mutant.file)) {
    const tests = reaching[id] ?? []
    const weight = 1 / tests.length / (5 + Math.abs(line - mutant.line))
    for (const test of tests) nearness.set(test, (nearness.get(test) ?? 0) + weight)
  }
  const rankOf = (test: Test): number => (nearness.get(test) ?? 0) / (10 + test.ms)
  return (reaching[mutant.id] ?? []).toSorted((one, other) => rankOf(other) - rankOf(one))
}
