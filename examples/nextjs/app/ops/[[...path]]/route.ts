import { queues } from '@/lib/queues'

export const GET = (request: Request): Promise<Response> => queues().ops.fetch(request)
export const POST = GET
