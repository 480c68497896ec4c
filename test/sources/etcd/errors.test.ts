import { describe, expect, it } from 'vitest'
import { asBackendError, isLeaseGone, isOutOfSpace } from '../../../src/sources/etcd/client/errors.ts'

describe('errors', () => {
  it.each([
    ['14 UNAVAILABLE: etcdserver: leader changed', 'ERR_MILLRACE_BACKEND_UNAVAILABLE'],
    ['4 DEADLINE_EXCEEDED: no answer within 500 ms', 'ERR_MILLRACE_BACKEND_UNAVAILABLE'],
    ['14 UNAVAILABLE: etcdserver: no leader', 'ERR_MILLRACE_BACKEND_UNAVAILABLE'],
    ['8 RESOURCE_EXHAUSTED: etcdserver: too many requests', 'ERR_MILLRACE_BACKEND_UNAVAILABLE'],
    ['3 INVALID_ARGUMENT: etcdserver: revision of auth store is old', 'ERR_MILLRACE_BACKEND_UNAVAILABLE'],
    ['9 FAILED_PRECONDITION: etcdserver: not leader', 'ERR_MILLRACE_BACKEND_UNAVAILABLE'],
    ['15 DATA_LOSS: etcdserver: corrupt cluster', 'ERR_MILLRACE_BACKEND_UNAVAILABLE'],
    ['12 UNIMPLEMENTED: Received HTTP status code 404', 'ERR_MILLRACE_BACKEND_UNAVAILABLE'],
    ['14 UNAVAILABLE: Last error: Error: connect EACCES: permission denied', 'ERR_MILLRACE_BACKEND_UNAVAILABLE'],
    ['9 FAILED_PRECONDITION: etcdserver: a text of a later release', 'ERR_MILLRACE_BACKEND_UNAVAILABLE'],
    ['3 INVALID_ARGUMENT: etcdserver: authentication failed, invalid user ID or password', 'ERR_MILLRACE_BACKEND'],
    ['8 RESOURCE_EXHAUSTED: grpc: received message larger than max (3 vs. 2)', 'ERR_MILLRACE_BACKEND'],
    ['8 RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded', 'ERR_MILLRACE_BACKEND'],
    ['3 INVALID_ARGUMENT: etcdserver: too many operations in txn request', 'ERR_MILLRACE_BACKEND'],
    ['7 PERMISSION_DENIED: etcdserver: permission denied', 'ERR_MILLRACE_BACKEND'],
  ])('%s is %s', (message, code) => {
    const error = asBackendError(Object.assign(new Error(message), { metadata: 'secret' }), 'etcd')
    expect(error.code).toBe(code)
    expect(JSON.stringify(error.cause)).not.toContain('secret')
    expect(asBackendError(error, 'etcd')).toBe(error)
  })

  it('with a meaning of their own are recognized', () => {
    expect(isLeaseGone(asBackendError(new Error('5 NOT_FOUND: etcdserver: requested lease not found'), 'etcd'))).toBe(
      true,
    )
    expect(isOutOfSpace(asBackendError(new Error('etcdserver: mvcc: database space exceeded'), 'etcd'))).toBe(true)
    expect(isOutOfSpace(new Error('no space'))).toBe(false)
  })
})
