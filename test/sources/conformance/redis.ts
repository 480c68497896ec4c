import type { Cluster, Redis } from 'ioredis'
import type { Backend } from 'millrace'
import { type RedisTarget, redisBackend } from 'millrace/redis'

import { afterAll } from 'vitest'
import { type Filter, runConformance } from './runner.ts'

/** A set-up of real servers. */
export interface Deployment {
  /** The argument of `redisBackend`. */
  readonly target: RedisTarget
  /** A client that reads keys. */
  readonly client: Redis | Cluster
  stop(): Promise<unknown>
}

/** Runs the conformance suite on a deployment. Each test has its own key prefix. */
export function redisConformance(name: string, deployment: Deployment, filter: Filter = () => true): void {
  const tags = new Map<Backend, string>()
  let count = 0
  const opened = (hashTag: string): Backend => {
    const backend = redisBackend(deployment.target, { hashTag })
    tags.set(backend, hashTag)
    return backend
  }
  const tagOf = (backend: Backend) => tags.get(backend) as string

  afterAll(async () => {
    deployment.client.disconnect()
    await deployment.stop()
  })

  runConformance({
    name,
    filter,
    backend: () => {
      count += 1
      return opened(`t${count}`)
    },
    another: (backend) => opened(tagOf(backend)),
    leftovers: (backend, queue) => deployment.client.hkeys(`millrace:{${tagOf(backend)}}:${queue}:messages`),
  })
}
