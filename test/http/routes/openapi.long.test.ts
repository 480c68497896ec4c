import { Validator } from '@seriousme/openapi-schema-validator'
import { describe, expect, it } from 'vitest'
import { ACTION_ROUTES } from '../../../src/http/actions.ts'
import file from '../../../src/http/dashboard/openapi.json' with { type: 'json' }
import { ROUTES } from '../../../src/http/dashboard/routes/table.ts'
import { VERSION } from '../../../src/http/dashboard/version.ts'
import { operatorOf, storeOf } from '../../support/http/routes/operator.ts'
import { argumentsOf, OPERATIONS, resolved } from './described.ts'
import { takeTour } from './tour.ts'

const SERVED = [
  ...ACTION_ROUTES.map((route) => ({ ...route, action: route.path.split('/').slice(3).join('-') })),
  ...ROUTES,
  { action: 'page', method: 'GET', path: '/', rules: {}, needs: undefined },
  { action: 'metrics', method: 'GET', path: '/metrics', rules: {}, needs: undefined },
]

/** The rules of a batch are those of each of its messages. */
function checkedArgumentsOf(operation: (typeof OPERATIONS)[number]) {
  const args = argumentsOf(operation)
  return resolved(args.properties?.['messages']?.items ?? args)
}

/** `needs` means one of its names. These routes check their second required argument themselves. */
const REQUIRED_PAIRS = { send: ['id', 'name'], post: ['id', 'name'], 'failed-inputs': ['id', 'step'] }

describe('the OpenAPI file, which `npm run openapi` writes,', () => {
  it('is valid, and has the version of the package', async () => {
    expect(await new Validator().validate(structuredClone(file))).toEqual({ valid: true })
    expect(file.info.version).toBe(VERSION)
  })

  it('has the present types and comments', async () => {
    const { makeDocument } = await import('../../../scripts/openapi/document.ts')
    expect(file).toEqual(JSON.parse(JSON.stringify(makeDocument())))
  })

  it('has each route with its method and its arguments, and no other', () => {
    const described = OPERATIONS.map((operation) => {
      const { properties = {}, required = [] } = checkedArgumentsOf(operation)
      const { operationId, method, path } = operation
      return [`${method} ${path}`, { action: operationId, args: Object.keys(properties).sort(), required }]
    })
    const served = SERVED.map(({ action, method, path, rules, needs = [] }) => {
      const required = REQUIRED_PAIRS[action] ?? (needs.length === 1 ? needs : [])
      return [`${method} ${path.replace(':name', '{name}')}`, { action, args: Object.keys(rules).sort(), required }]
    })
    expect(Object.fromEntries(described)).toEqual(Object.fromEntries(served))
  })

  it('has the ranges and the choices that the server checks', () => {
    const errorOf = (check: () => void) => {
      try {
        check()
        return ''
      } catch (error) {
        return (error as Error).message
      }
    }
    for (const operation of OPERATIONS) {
      const { rules = {} } = SERVED.find(({ action }) => action === operation.operationId) ?? {}
      for (const [name, schema] of Object.entries(checkedArgumentsOf(operation).properties ?? {})) {
        const { type, minimum, maximum, enum: choices } = resolved(schema)
        // The error of a rule says what it takes.
        const error = errorOf(() => rules[name]?.(Number.NaN, name))
        const range = /whole number (?:from|of) (\d+) (?:to (\d+)|or more)/
          .exec(error)
          ?.slice(1)
          .map((end) => end && Number(end))
        const field = `${operation.operationId}.${name}`
        expect(type === 'integer' ? [minimum, maximum] : undefined, field).toEqual(range)
        expect(choices?.toSorted(), field).toEqual(error.match(/(?<=')[\w-]+(?=')/g)?.sort())
      }
    }
  })

  it('is served, with the address of its server, under any path', async () => {
    const { ask } = operatorOf(storeOf('memory'), { basePath: '/ops' })
    const served = await ask('/ops/openapi.json')
    expect(served).toEqual(file)
    const about = new URL('about', new URL(served.servers[0].url, 'http://localhost/ops/openapi.json'))
    expect(await ask(about.pathname)).toEqual({
      version: VERSION,
      store: 'memory',
      isReadOnly: false,
      hidesPayloads: false,
    })
  })
})

// The routes shape their answers themselves, and the conformance suite holds each store to the same contract.
it('each route answers as the OpenAPI file says, on memory', () => takeTour(storeOf('memory')))
