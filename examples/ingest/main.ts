/** Ingests 100 documents through an API that has a limit. Stop it or kill it, and run it again: it goes on. */
import { drawReport, Queue, runWorker } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { startApi } from './api.ts'
import { type Document, ingest } from './pipeline.ts'
import { SearchIndex } from './search-index.ts'

const api = await startApi({ busyEach: 10 })
const index = new SearchIndex('index.db')
const backend = sqliteBackend('documents.db')
await using documents = new Queue<Document>('documents', { backend })

// The queue ignores an id that it knows, so a second run adds nothing.
await documents.enqueueAll(
  Array.from({ length: 100 }, (_, number) => {
    const name = `document-${number}`
    const paragraphs = Array.from({ length: 1 + (number % 25) }, (_, at) => `Paragraph ${at} of ${name}.`)
    return { id: name, payload: { name, text: paragraphs.join('\n\n') } }
  }),
)

await runWorker(ingest(documents.source({ until: 'idle' }), api.url, index, backend), {
  onReport: (report) => console.error(`${drawReport(report)}\n`),
  reportEveryMs: 2_000,
}).catch((error) => {
  if (error.name !== 'AbortError') throw error
  console.error(error.message)
  process.exitCode = 1
})
api.close()
console.log(`${index.count('marks')} documents are marked, and ${index.count('chunks')} chunks are saved.`)
console.log(`This run has paid for ${api.usage.paid} chunks.`)

// Prints:
// 100 documents are marked, and 1300 chunks are saved.
// This run has paid for 1300 chunks.
