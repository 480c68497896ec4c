/** Calls the API, and turns its refusals into errors that the pipeline understands. */
import { RetryAfter } from 'millrace'

export interface Row {
  readonly tenant: string
  readonly file: string
  readonly number: number
  readonly vector?: readonly number[]
}

export class BadRow extends Error {}

export class Client {
  readonly url: string

  constructor(url: string) {
    this.url = url
  }

  async embed(rows: readonly Row[], signal: AbortSignal): Promise<Row[]> {
    return JSON.parse(await this.#post('/embed', rows, signal))
  }

  async save(row: Row, signal: AbortSignal): Promise<void> {
    await this.#post('/save', row, signal)
  }

  async #post(path: string, body: unknown, signal: AbortSignal): Promise<string> {
    const response = await fetch(this.url + path, { method: 'POST', body: JSON.stringify(body), signal })
    const text = await response.text()
    if (response.status === 429) throw new RetryAfter(response.headers.get('retry-after'))
    if (response.status === 422) throw new BadRow(text)
    if (!response.ok) throw new Error(`the API has answered ${response.status}`, { cause: response })
    return text
  }
}
