/** Writes an error as a line of `errors.jsonl`. Import this into a script that provokes the error from a server on your machine. */
const MAX_DEPTH = 5
/** These fields hold paths of your machine, credentials, sockets or whole clients. */
const LEFT_OUT = /^(_.*|stack|req|request|config|options|socket|connection|headers|rawResponse)$/

export function lineOf({ client, truth, what, error }) {
  return JSON.stringify({ client, truth, what, error: shapeOf(error, 0) })
}

function shapeOf(value, depth) {
  if (typeof value !== 'object' || value === null) return value
  if (depth === MAX_DEPTH) return undefined
  if (Array.isArray(value)) return value.map((member) => shapeOf(member, depth + 1))
  if (value instanceof Response) return { $: ['Response'], status: value.status, statusText: value.statusText }
  const classes = value instanceof Error ? classesOf(value) : undefined
  // Some clients define these fields as getters of their class.
  const inherited = classes ? ['name', 'message', 'code', 'status', 'statusCode', 'errorLabels'] : []
  const fields = [...inherited, ...Object.getOwnPropertyNames(value)].filter((field) => !LEFT_OUT.test(field))
  return { $: classes, ...Object.fromEntries(fields.map((field) => [field, shapeOf(value[field], depth + 1)])) }
}

function classesOf(value) {
  const prototype = Object.getPrototypeOf(value)
  return prototype === Object.prototype ? [] : [prototype.constructor.name, ...classesOf(prototype)]
}
