/**
 * Makes the OpenAPI document. Paths and methods come from the tables of the server, and schemas from the types.
 */
import { join } from 'node:path'
import { createGenerator } from 'ts-json-schema-generator'
import { ACTION_ROUTES, ACTIONS } from '../../src/http/actions.ts'
import type { Route } from '../../src/http/dashboard/route.ts'
import { ROUTES } from '../../src/http/dashboard/routes/table.ts'
import { VERSION } from '../../src/http/dashboard/version.ts'
import { STATUSES } from '../../src/http/errors.ts'

interface Schema {
  readonly $ref?: string
  readonly description?: string
  readonly required?: readonly string[]
  readonly properties?: Readonly<Record<string, Schema>>
}

type Schemas = Readonly<Record<string, Schema>>
type Operation = Pick<Route, 'path' | 'method' | 'needs'> & { readonly action: string; readonly summary?: string }

const SCHEMAS = '#/components/schemas/'

const OPERATIONS: readonly Operation[] = [
  ...ACTION_ROUTES,
  { action: 'page', method: 'GET', path: '/' },
  { action: 'metrics', method: 'GET', path: '/metrics' },
  ...ROUTES,
]

const TEXT_ANSWERS: Readonly<Record<string, string>> = {
  stream: 'text/event-stream',
  'run-events': 'text/event-stream',
  page: 'text/html',
  metrics: 'text/plain',
}

const NAMES: Readonly<Record<string, string>> = {
  queues: 'A queue or a topic, or the name of a group in the store, such as `@topic/news/mail`.',
  workflows: 'The name of the workflow.',
  schedules: 'The name of the `Schedules`.',
}

const DESCRIPTION = `The routes of \`millrace serve\` and of \`dashboard()\`. \`serve()\` has only those with the tag \`messages\`.

An \`operationId\` is the \`action\` that \`authorize\` gets, but a batch has the action of its single route: \`push\` for \`batch-push\`. Times are epoch milliseconds. Later releases may add fields to responses.

A POST takes its arguments as a JSON body, whatever its \`Content-Type\`, and the body may be compressed. A GET takes them in the query, where a plus is \`%2B\`. The server refuses an unknown argument, a duplicate property, and an argument that JavaScript would round. An optional argument that is \`null\` counts as omitted, except \`payload\` and \`result\`.

In the dashboard, only \`push\`, \`receive\` and \`stream\` create a missing queue. Only \`receive\` and \`stream\` create a missing group, and \`push\` takes no group. Percent-encode a name in a path. Write a queue that is named \`.\` or \`..\` with a comma before it: \`/queues/,../stats\`.

Searches, groupings and listings read a bounded number of messages, and say how many in \`searched\`. Identical requests share one response for 1 to 20 s, unless a route changes the queue or the run.`

const MEANINGS: Readonly<Record<keyof typeof STATUSES | 'INTERNAL', string>> = {
  INVALID_OPTION: 'An argument is invalid.',
  PAYLOAD: 'The payload is invalid.',
  FORBIDDEN: 'The request is not allowed.',
  NOT_FOUND: 'The route, the queue, the workflow, the run or the schedule does not exist.',
  METHOD: 'The route needs another HTTP method.',
  TIMEOUT: 'The request has arrived too slowly.',
  LEASE_LOST: 'The token belongs to no current claim.',
  NOT_EMPTY: 'A removal needs `force`.',
  LIMIT: 'The request is too large. If the URL and the headers exceed 16 KiB, the status is 431.',
  SCHEMA: 'The payload does not fit the schema of the queue.',
  QUEUE_FULL: 'The queue is full.',
  TOO_MANY_WAITERS: 'The server has reached `maxWaiters`.',
  TOO_MANY_QUEUES: 'The server has reached `maxQueues`.',
  BUSY: 'The server has reached `maxBufferedBytes`, or runs too many searches.',
  INTERNAL: 'The server has failed. Its warning `MILLRACE_HTTP` has the cause.',
  UNSUPPORTED: 'The backend or the server lacks the feature.',
  BACKEND_UNAVAILABLE: 'The store has not responded.',
  SETTLEMENT_UNKNOWN: 'The store has not confirmed a settlement.',
  CLOSED: 'The server or the queue is closing.',
}

export function makeDocument(): object {
  const { Operations, ...schemas } = readSchemas()
  const paths = OPERATIONS.map((operation) => {
    const described = describe(operation, Operations?.properties?.[idOf(operation)], schemas)
    return [operation.path.replace(':name', '{name}'), { [operation.method.toLowerCase()]: described }]
  })
  const rest = {
    paths: Object.fromEntries(paths),
    components: {
      securitySchemes: {
        key: { type: 'http', scheme: 'bearer', description: 'The key that `millrace serve` prints.' },
        keyInQuery: { type: 'apiKey', in: 'query', name: 'access_token', description: 'For an `EventSource`.' },
      },
      responses: { Failure: { description: describeErrors(), content: jsonOf({ $ref: `${SCHEMAS}Failure` }) } },
    },
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Millrace',
      version: VERSION,
      description: DESCRIPTION,
      license: { name: 'MIT', identifier: 'MIT' },
    },
    // Relative to the document, so it is right under any path.
    servers: [{ url: '.' }],
    security: [{ key: [] }, { keyInQuery: [] }],
    ...rest,
    components: { ...rest.components, schemas: usedIn(rest, schemas) },
  }
}

function readSchemas(): Schemas {
  const path = join(import.meta.dirname, 'operations.ts')
  const tsconfig = join(import.meta.dirname, '../../tsconfig.json')
  const generator = createGenerator({
    path,
    tsconfig,
    skipTypeCheck: true,
    additionalProperties: true,
    encodeRefs: false,
  })
  const { definitions } = generator.createSchema('*')
  // OpenAPI allows no brackets in a name, and a client needs no arguments of generic types.
  const text = JSON.stringify(definitions, withOptionalValues).replace(
    /"(#\/definitions\/)?([A-Z]\w+)<[^"]*>"/g,
    '"$1$2"',
  )
  return JSON.parse(text.replaceAll('#/definitions/', SCHEMAS).replace(/\{@link +(\w+) *\}/g, '`$1`'))
}

/** The type `unknown` includes `undefined`, which JSON leaves out. */
function withOptionalValues(name: string, value: unknown): unknown {
  return name === 'required' && Array.isArray(value)
    ? value.filter((field) => field !== 'result' && field !== 'input')
    : value
}

function idOf({ action, path }: Operation): string {
  return path.includes('/batch/') ? `batch-${action}` : action
}

function describe(operation: Operation, types: Schema = {}, schemas: Schemas): object {
  const { action, path, method, needs } = operation
  const { args, answer } = types.properties ?? {}
  if (!args) throw new Error(`operations.ts lacks ${idOf(operation)}`)
  const { properties = {}, required = [] } = schemas[args.$ref?.slice(SCHEMAS.length) ?? ''] ?? args
  const [, folder = ''] = path.split('/')
  const inQuery = Object.entries(method === 'GET' ? properties : {}).map(([name, { description, ...schema }]) => {
    return { name, in: 'query', required: required.includes(name), description, schema }
  })
  return {
    operationId: idOf(operation),
    tags: [action in ACTIONS ? 'messages' : folder in NAMES ? folder : 'server'],
    ...textsOf(operation, types.description),
    // The page holds no data, and a browser sends no key for it.
    security: action === 'page' ? [] : undefined,
    parameters: [...(path.includes(':name') ? namingParameters(folder) : []), ...inQuery],
    requestBody: method === 'POST' ? { required: needs !== undefined, content: jsonOf(args) } : undefined,
    responses: responsesOf(idOf(operation), answer),
  }
}

/** An action has no summary in its table, so its comment begins with one. */
function textsOf({ summary, needs = [] }: Operation, comment = ''): object {
  const paragraphs = comment.split('\n\n').filter(Boolean)
  if (needs.length > 1) paragraphs.push(`Pass exactly one of ${needs.map(quoted).join(', ')}.`)
  return { summary: summary ?? paragraphs.shift(), description: paragraphs.join('\n\n') || undefined }
}

function responsesOf(action: string, answer: Schema | undefined): object {
  const text = TEXT_ANSWERS[action]
  return {
    200: { description: 'The response.', content: text ? { [text]: { schema: { type: 'string' } } } : jsonOf(answer) },
    ...(action === 'receive' && { 204: { description: 'No message came in time.' } }),
    ...(action === 'run-events' && {
      204: { description: 'The run has ended, and no event follows `Last-Event-ID`.' },
    }),
    default: { $ref: '#/components/responses/Failure' },
  }
}

function namingParameters(folder: string): object[] {
  const schema = { type: 'string' }
  const group = { name: 'group', in: 'query', description: 'The group, if the name is that of a topic.', schema }
  return [
    { name: 'name', in: 'path', required: true, description: NAMES[folder], schema },
    ...(folder === 'queues' ? [group] : []),
  ]
}

function describeErrors(): string {
  const statuses = Object.entries({ ...STATUSES, INTERNAL: 500 }).sort(([, one], [, other]) => one - other)
  const rows = statuses.map(([code, status]) => {
    return `| ${status} | ${quoted(`ERR_MILLRACE_${code}`)} | ${MEANINGS[code as keyof typeof MEANINGS]} |`
  })
  const head = ['An error. 429 and 503 carry `Retry-After`.', '', '| status | code | meaning |', '|---|---|---|']
  return [...head, ...rows].join('\n')
}

/** The schemas that `root` refers to, at any depth. */
function usedIn(root: object, schemas: Schemas): Schemas {
  const namesIn = (value: unknown) => JSON.stringify(value).match(/(?<=#\/components\/schemas\/)\w+/g) ?? []
  // The loop also visits the names that it adds.
  const names = new Set(namesIn(root))
  for (const name of names) for (const inner of namesIn(schemas[name])) names.add(inner)
  return Object.fromEntries(Object.entries(schemas).filter(([name]) => names.has(name)))
}

function jsonOf(schema: Schema | undefined): object {
  return { 'application/json': { schema } }
}

function quoted(word: string): string {
  return `\`${word}\``
}
