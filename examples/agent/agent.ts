/** An agent as a durable function. It asks the model, runs the tools in parallel, and books nothing without an approval. */
import type { Run } from 'millrace/workflow'
import { askModel, type ToolCall, useTool } from './model.ts'

const DAY = 86_400_000

export async function agent(run: Run, question: string): Promise<string> {
  const chat = [question]
  for (;;) {
    const { text, calls } = await run.do('model', ({ emit, signal }) => askModel(chat, emit, signal))
    if (calls.length === 0) return text
    chat.push(text, ...(await Promise.all(calls.map((call) => useIfAllowed(run, call)))))
  }
}

async function useIfAllowed(run: Run, call: ToolCall): Promise<string> {
  const isAllowed = call.tool !== 'book' || (await run.waitFor<boolean>(`approval of ${call.id}`, { timeoutMs: DAY }))
  return isAllowed ? run.do(call.tool, ({ signal }) => useTool(call, signal)) : 'Nothing was booked.'
}
