/** The OpenAPI file, as tests read it. */
import { Ajv2020 } from 'ajv/dist/2020.js'
import file from '../../../src/http/dashboard/openapi.json' with { type: 'json' }

export interface Schema {
  readonly $ref?: string
  readonly type?: string
  readonly enum?: readonly string[]
  readonly items?: Schema
  readonly minimum?: number
  readonly maximum?: number
  readonly required?: readonly string[]
  readonly properties?: Readonly<Record<string, Schema>>
}

type Content = Readonly<Record<string, { readonly schema: Schema }>>

interface Operation {
  readonly operationId: string
  readonly parameters: readonly { name: string; in: string; required?: boolean; schema: Schema }[]
  readonly requestBody?: { readonly content: Content }
  readonly responses: Readonly<Record<string, { readonly content?: Content }>>
}

/** The file lets answers grow. Here a field that it does not name is an error. */
const strict = JSON.parse(JSON.stringify(file), (name, value) =>
  name !== 'properties' && value?.properties ? { additionalProperties: false, ...value } : value,
)
const ajv = new Ajv2020({ strict: false, validateSchema: false, inlineRefs: false }).addSchema(strict, 'file')
const compiled = new Map<string, ReturnType<typeof ajv.compile>>()

export const OPERATIONS = Object.entries<Record<string, Operation>>(strict.paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, operation]) => ({ ...operation, path, method: method.toUpperCase() })),
)

export function resolved(schema: Schema): Schema {
  return { ...(schema.$ref && resolved(strict.components.schemas[schema.$ref.split('/').pop() ?? ''])), ...schema }
}

/** The arguments of an operation, from its body or its query. Each route of a queue also takes `group`. */
export function argumentsOf({ parameters, requestBody }: Operation): Schema {
  if (requestBody) return resolved(requestBody.content['application/json']?.schema ?? {})
  const own = parameters.filter((each) => each.in === 'query' && each.name !== 'group')
  const required = own.filter((each) => each.required).map(({ name }) => name)
  return { required, properties: Object.fromEntries(own.map(({ name, schema }) => [name, schema])) }
}

/** Returns the reasons why a value does not fit a schema of the file. */
export function faultsOf(schema: Schema, value: unknown): string[] {
  const text = JSON.stringify(schema).replaceAll('"#/', '"file#/')
  const validate = compiled.get(text) ?? ajv.compile(JSON.parse(text))
  compiled.set(text, validate)
  return validate(value)
    ? []
    : (validate.errors ?? []).map((error) => `${error.instancePath} ${error.message} ${JSON.stringify(error.params)}`)
}
