/**
 * The options of our clients. A user's options may say where etcd is and how to reach it, and nothing else.
 *
 * The others were chosen for the user's own calls. A limit on replies would hide large messages, and a policy of repeats
 * would send a write twice or keep the process alive.
 */
import { randomUUID } from 'node:crypto'
import type { IOptions } from 'etcd3'
import { InvalidOptionError } from '../../../contract/errors/errors.ts'

/** Our clients copy only the caller's gRPC options for names, TLS, proxies and traces. */
const TAKEN_OVER = /ssl_target_name|authority|user_agent|http_proxy|http_connect|dns_|tls_|channelz/

const CHANNEL = {
  'grpc.keepalive_time_ms': 6_000,
  'grpc.keepalive_timeout_ms': 3_000,
  'grpc.max_receive_message_length': -1,
  // With the default window, etcd waits for a round trip after each 64 KiB of a reply. With a larger one than this, the
  // answer to a keepalive could wait too long behind the replies on a slow link, and gRPC would drop the connection.
  'grpc-node.flow_control_window': 1024 * 1024,
  'grpc.initial_reconnect_backoff_ms': 50,
  'grpc.min_reconnect_backoff_ms': 50,
  'grpc.max_reconnect_backoff_ms': 1_000,
  // A record in the DNS could bring its own timeouts and repeats.
  'grpc.service_config_disable_resolution': 1,
}

const ONCE = { execute: async <T>(call: (context: object) => T): Promise<T> => call({}) }

export interface MemberOptions extends IOptions {
  readonly hosts: string
}

/** The options of one client for each host. They have no `auth`, because `member.ts` logs in by itself. */
export function optionsOfMembers({ hosts = '127.0.0.1:2379', credentials, grpcOptions }: IOptions): MemberOptions[] {
  const list = [hosts].flat()
  // A password must not travel in plain text because one address lacks its scheme.
  if (!credentials && new Set(list.map((host) => host.startsWith('https:'))).size > 1)
    throw new InvalidOptionError('target.hosts', hosts, 'addresses that all have https, or none of them')
  const takenOver = Object.entries(grpcOptions ?? {}).filter(([name]) => TAKEN_OVER.test(name))
  // gRPC shares a connection among channels with equal options. One that joins a failed connection never learns the reason.
  const apart = { 'millrace.client': randomUUID() }
  const shared = {
    ...(credentials && { credentials }),
    grpcOptions: { ...Object.fromEntries(takenOver), ...CHANNEL, ...apart },
    faultHandling: { global: ONCE, host: () => ONCE } as unknown as NonNullable<IOptions['faultHandling']>,
  }
  return list.map((host) => ({ ...shared, hosts: host }))
}
