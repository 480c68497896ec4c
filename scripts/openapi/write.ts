/** `npm run openapi`: writes the OpenAPI file anew, after a change of a route, an answer or the version. */
import { writeFileSync } from 'node:fs'
import { makeDocument } from './document.ts'

const file = new URL('../../src/http/dashboard/openapi.json', import.meta.url)
writeFileSync(file, `${JSON.stringify(makeDocument(), undefined, 2)}\n`)
