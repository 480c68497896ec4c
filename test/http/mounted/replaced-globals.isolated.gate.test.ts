import { getRequestListener } from '@hono/node-server'
import { Hono } from 'hono'
import { mount } from 'hono/mount'
import { expect, it, onTestFinished, vi } from 'vitest'
import { clientOf } from '../../support/http/client.ts'
import { listening, opened } from '../../support/http/mounted/mounts.ts'

it('works when Hono has replaced the global Response before the import', async () => {
  const { Request, Response } = globalThis
  onTestFinished(
    () => void Object.defineProperties(globalThis, { Request: { value: Request }, Response: { value: Response } }),
  )
  const app = new Hono()
  const inHono = await listening(getRequestListener(app.fetch))
  vi.resetModules()
  const { dashboard } = await import('millrace/http')
  await using ops = dashboard({ backend: opened().backend, authorize: () => true })
  app.all('/*', mount(ops.fetch))
  const errors = vi.spyOn(console, 'error')
  for (const url of [inHono, await listening(ops.listener)]) {
    const { call, receive } = clientOf(url, 'orders')
    await call('push', { payload: 'a' })
    expect(await receive()).toMatchObject({ payload: 'a' })
    expect((await fetch(url, { method: 'HEAD' })).status).toBe(200)
  }
  expect(errors).not.toHaveBeenCalled()
})
