/**
 * Reads the size and the quota of etcd's database, for `backend.space()`. It scrapes the `/metrics` page of each etcd
 * server, because before etcd 3.6 no gRPC call reports the quota.
 */
import { get as getPlain, type IncomingMessage } from 'node:http'
import { get as getSecure } from 'node:https'
import { text } from 'node:stream/consumers'
import type { IOptions } from 'etcd3'
import type { StoreSpace } from '../../../contract/driver/space.ts'

const TIMEOUT_MS = 2_000
const REMEDY =
  'raise --quota-backend-bytes. Deleted data frees its space only after etcdctl compaction and etcdctl defrag'

/**
 * Returns the space figures of the fullest etcd server that responds, because one full server blocks the writes of the
 * whole cluster.
 */
export async function spaceOf({ hosts, credentials }: IOptions): Promise<StoreSpace | undefined> {
  const pages = await Promise.all([hosts].flat().map((host) => metricsOf(host, credentials).catch(() => '')))
  return pages.flatMap((page) => spaceIn(page) ?? []).sort((one, other) => one.freeBytes - other.freeBytes)[0]
}

async function metricsOf(host: string, credentials: IOptions['credentials']): Promise<string> {
  const isSecure = Boolean(credentials) || host.startsWith('https:')
  const url = `${isSecure ? 'https' : 'http'}://${host.replace(/^https?:\/\//, '')}/metrics`
  const { rootCertificate: ca, certChain: cert, privateKey: key } = credentials ?? {}
  const options = { ca, cert, key, agent: false, signal: AbortSignal.timeout(TIMEOUT_MS) }
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const request = isSecure ? getSecure(url, options, resolve) : getPlain(url, options, resolve)
    request.on('error', reject)
  })
  return text(response)
}

function spaceIn(metrics: string): StoreSpace | undefined {
  const gauge = (name: string): number => Number(new RegExp(`^etcd_${name} (\\S+)`, 'm').exec(metrics)?.[1])
  const [maxBytes, usedBytes] = [gauge('server_quota_backend_bytes'), gauge('mvcc_db_total_size_in_bytes')]
  if (!(maxBytes > 0 && usedBytes >= 0)) return undefined
  return { limit: 'its quota', remedy: REMEDY, maxBytes, usedBytes, freeBytes: maxBytes - usedBytes }
}
