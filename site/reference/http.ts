/** The HTTP routes and their types, from the OpenAPI file. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { blocks, code, heading, type ReferencePage, ROOT, table } from '../page.ts'

interface Schema {
  readonly $ref?: string
  readonly type?: string | string[]
  readonly description?: string
  readonly const?: unknown
  readonly enum?: unknown[]
  readonly anyOf?: Schema[]
  readonly items?: Schema
  readonly properties?: Record<string, Schema>
  readonly required?: string[]
  readonly minimum?: number
  readonly maximum?: number
  readonly default?: unknown
}

interface Body {
  readonly description?: string
  readonly content?: Record<string, { schema: Schema }>
}

interface Operation {
  readonly operationId: string
  readonly tags: string[]
  readonly summary: string
  readonly description?: string
  readonly parameters?: { name: string; in: string; required?: boolean; description?: string; schema: Schema }[]
  readonly requestBody?: Body
  readonly responses: Record<string, Body>
}

interface OpenApi {
  readonly info: { description: string }
  readonly paths: Record<string, Record<string, Operation>>
  readonly components: Record<'responses' | 'securitySchemes', Record<string, Body>> & {
    schemas: Record<string, Schema>
  }
}

export function httpPages(): ReferencePage[] {
  const { info, paths, components }: OpenApi = JSON.parse(
    readFileSync(join(ROOT, 'src/http/dashboard/openapi.json'), 'utf8'),
  )
  const routes = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ name: `${method.toUpperCase()} ${path}`, ...operation })),
  )
  const groups = [...new Set(routes.flatMap(({ tags }) => tags))].flatMap((tag) => [
    `## Routes of ${tag}`,
    ...routes.filter(({ tags }) => tags.includes(tag)).map(sectionOf),
  ])
  const errors = Object.values(components.responses).map(({ description }) => description)
  const types = Object.entries(components.schemas)
    .sort(([one], [other]) => one.localeCompare(other, 'en'))
    .map(([name, schema]) => blocks(heading(2, name, name), schema.description, shapeOf(schema)))
  return [
    {
      path: 'reference/http.md',
      text: blocks('# HTTP routes', info.description, ...groups, '## Errors', ...errors),
      names: routes.map(({ name, operationId }) => ({ name, anchor: operationId })),
    },
    { path: 'reference/http-types.md', text: blocks('# Types of the HTTP routes', ...types), names: [] },
  ]
}

function sectionOf(route: Operation & { name: string }): string {
  const parameters = (route.parameters ?? []).map(({ name, required, description, schema, in: place }) =>
    rowOf(name, required, { ...schema, description: `In the ${place}. ${description ?? ''}` }),
  )
  const responses = Object.entries(route.responses).filter(([status]) => status !== 'default')
  return blocks(
    heading(3, route.name, route.operationId),
    `${route.summary}. ${route.description ?? ''}`,
    parameters.length > 0 && table(['parameter', 'type', 'meaning'], parameters),
    route.requestBody && bodyOf('Body', route.requestBody),
    ...responses.map(([status, body]) => bodyOf(`Status ${status}`, body)),
  )
}

function bodyOf(label: string, { content, description }: Body): string {
  const forms = Object.entries(content ?? {}).map(([media, { schema }]) =>
    media === 'application/json' ? shapeOf(schema) : code(media),
  )
  // The OpenAPI file needs a description, also where it has nothing to say.
  const note = description === 'The answer.' ? undefined : description
  return `**${label}:** ${[note, ...forms].filter(Boolean).join(' ')}`
}

/** An object is a table of its fields, and a union of objects is a table for each. */
function shapeOf(schema: Schema): string {
  if (schema.anyOf?.some((each) => each.properties)) return schema.anyOf.map(shapeOf).join('\n\nor ')
  return schema.properties ? `\n\n${table(['field', 'type', 'meaning'], rowsOf(schema, ''))}` : typeOf(schema)
}

function rowsOf({ properties = {}, required = [] }: Schema, prefix: string): string[][] {
  return Object.entries(properties).flatMap(([name, field]) => [
    rowOf(prefix + name, required.includes(name), field),
    ...[field, ...(field.anyOf ?? [])].flatMap((each) => rowsOf(each, `${prefix}${name}.`)),
    ...rowsOf(field.items ?? {}, `${prefix}${name}[].`),
  ])
}

function rowOf(name: string, isRequired: boolean | undefined, schema: Schema): string[] {
  const facts = { 'At least': schema.minimum, 'At most': schema.maximum, Default: schema.default }
  const sentences = Object.entries(facts).flatMap(([fact, value]) => (value === undefined ? [] : `${fact} ${value}.`))
  return [`**${name}**${isRequired ? '' : '?'}`, typeOf(schema), [schema.description, ...sentences].join(' ')]
}

function typeOf(schema: Schema): string {
  const name = schema.$ref?.split('/').at(-1)
  if (name) return `[${name}](http-types.md#${name})`
  const values = 'const' in schema ? [schema.const] : schema.enum
  if (values) return values.map((value) => code(JSON.stringify(value))).join(', ')
  if (schema.anyOf) return schema.anyOf.map(typeOf).join(' or ')
  return schema.items ? `array of ${typeOf(schema.items)}` : [schema.type ?? 'any JSON'].flat().join(' or ')
}
