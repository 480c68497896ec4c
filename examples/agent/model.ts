/** A stand-in for a language model and its tools. It plans each trip in the same way. */
import { setTimeout } from 'node:timers/promises'

export interface ToolCall {
  readonly id: string
  readonly tool: 'flights' | 'hotels' | 'book'
  readonly city: string
}

interface Reply {
  readonly text: string
  readonly calls: readonly ToolCall[]
}

export async function askModel(chat: string[], onWord: (word: string) => void, signal: AbortSignal): Promise<Reply> {
  const reply = replyTo(chat)
  for (const word of reply.text.split(' ')) onWord(await setTimeout(60, `${word} `, { signal }))
  return reply
}

export function useTool({ tool, city }: ToolCall, signal: AbortSignal): Promise<string> {
  const results = { flights: 'a flight for €90', hotels: 'a room for €70', book: `Your trip to ${city} is booked.` }
  return setTimeout(300, results[tool], { signal })
}

function replyTo([city = '', , flight, room, , booking]: string[]): Reply {
  const using = (...tools: ToolCall['tool'][]): ToolCall[] => tools.map((tool) => ({ id: `${tool}-1`, tool, city }))
  if (booking) return { text: booking, calls: [] }
  if (flight) return { text: `I found ${flight} and ${room}.`, calls: using('book') }
  return { text: `Let me look for a trip to ${city}.`, calls: using('flights', 'hotels') }
}
