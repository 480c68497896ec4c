/** The request behind each button takes effect once: beside a second operator, and when it comes late. */
import express from 'express'
import type { Backend } from 'millrace'
import { dashboard } from 'millrace/http'
import { describe, expect, it, onTestFinished } from 'vitest'
import { listening } from '../../support/http/mounted/mounts.ts'
import { operatorOf, storeOf } from '../../support/http/routes/operator.ts'
import { OTHER_SCENES } from '../../support/page/scenes/others.ts'
import { QUEUE_SCENES } from '../../support/page/scenes/queues.ts'
import { letClockMove, type Scene } from '../../support/page/scenes/scene.ts'
import { onServer, onSqlite } from '../../support/page/stores.ts'

const ALL_SCENES = { ...QUEUE_SCENES, ...OTHER_SCENES }
/** Says that a request has changed something. */
const CHANGED =
  /"(promoted|requeued|reclaimed|enqueued|retrying|retried|sent|deleting|cancell(ed|ing))"[,}]|"(count|purged|retrying)":[1-9]/

function onMemory() {
  const backend = storeOf('memory')
  return { backend, watched: backend }
}

async function inExpress(backend: Backend) {
  const ops = dashboard({ backend, authorize: () => true })
  onTestFinished(ops.close)
  const url = await listening(express().use('/ops', ops.listener))
  return async (path: string, body?: object) => {
    const response = await fetch(`${url}/ops${path}`, body && { method: 'POST', body: JSON.stringify(body) })
    expect(response.status).toBe(200)
    return response.json()
  }
}

const alone = (backend: Backend) => operatorOf(backend).ask

describe.each([
  ['memory', onMemory, ALL_SCENES, alone],
  ['SQLite', onSqlite, ALL_SCENES, alone],
  ['Redis', () => onServer('Redis'), ALL_SCENES, alone],
  ['PostgreSQL', () => onServer('PostgreSQL'), ALL_SCENES, alone],
  ['etcd', () => onServer('etcd'), QUEUE_SCENES, alone],
  ['SQLite, mounted in Express', onSqlite, ALL_SCENES, inExpress],
] as const)('on %s', (_, openStore, scenes, serve) => {
  it.each(Object.entries(scenes))('%s takes effect once', async (_, setUp) => {
    const { backend, watched } = await openStore()
    const scene: Scene = await setUp(backend)
    // Each operator has a server of their own, so only the store can keep them apart.
    const [one, other] = [await serve(watched), await serve(backend)]
    const request = await scene.request(one)
    await letClockMove()

    const replies = await Promise.all([one(...request), other(...request)])
    expect(JSON.stringify(replies)).toMatch(CHANGED)
    await expect.poll(scene.effect).toEqual(scene.once)

    await scene.refill?.()
    expect(JSON.stringify(await one(...request))).not.toMatch(CHANGED)
    expect(await scene.effect()).toEqual(scene.spared ?? scene.once)
  })
})
