/** Full and read-only disks: mounts that only the child process sees. */
import { spawnSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { conserved } from '../../../src/testing/conserved.ts'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import {
  backendOn,
  clientOn,
  connect,
  expectWhole,
  freshFolder,
  freshPath,
  queueOn,
} from '../../support/sources/sqlite/rig.ts'
import type { DiskReport } from './children/disk.ts'
import type { RemediesReport } from './children/remedies.ts'

const UNSHARE = ['unshare', '--user', '--map-root-user', '--mount']
/** Mounts a disk on the folder, and then starts the program. */
const SMALL_DISK = 'mount -t tmpfs -o size=48m tmpfs "$0" && exec "$@"'
/** Smaller than the log may grow on a large disk. */
const TINY_DISK = SMALL_DISK.replace('48m', '12m')
/** Makes the folder read-only, and then starts the program. */
const READ_ONLY = 'mount --bind "$0" "$0" && mount -o remount,bind,ro "$0" && exec "$@"'

function mounted(script: string, folder: string): string[] {
  return [...UNSHARE, 'sh', '-c', script, folder, process.execPath]
}

const [command, ...rest] = mounted(SMALL_DISK, '/tmp')
const mountable = spawnSync(command as string, [...rest, '--version']).status === 0
const where = mountable ? '' : ' (skipped: a mount of its own needs Linux with user namespaces)'

const disk = await bundled(new URL('./children/disk.ts', import.meta.url))
const remedies = await bundled(new URL('./children/remedies.ts', import.meta.url))
const readOnly = await bundled(new URL('./children/read-only.ts', import.meta.url))

describe('a full disk', () => {
  it.skipIf(!mountable)(
    `makes calls reject, never reports an empty queue, loses nothing, and works again when there is space${where}`,
    async () => {
      const folder = freshFolder()
      const child = new Child<DiskReport>(disk, [folder], mounted(SMALL_DISK, folder))
      const report = await child.hear()
      await child.end()
      const { atFirst, stored, refused, claims, settled, full, after, drained, last } = report
      for (const code of [...atFirst, ...refused]) expect(code).toBe('ERR_MILLRACE_BACKEND')
      expect(stored.length).toBeGreaterThan(50)
      // A claim writes little, so it may succeed. But it must not report an empty queue.
      expect(claims).not.toContain('nothing')
      for (const answer of settled) expect(['settled', 'ERR_MILLRACE_BACKEND']).toContain(answer)
      if (typeof full === 'string') expect(full).toBe('ERR_MILLRACE_BACKEND')
      else expect(full).toMatchObject({ ready: stored.length, enqueuedTotal: stored.length })
      expect(conserved(after)).toBe(true)
      expect(after.enqueuedTotal).toBe(stored.length)
      expect(new Set(drained)).toEqual(new Set([...stored, 'new']))
      expect(drained).toHaveLength(stored.length + 1)
      expect(last).toMatchObject({ ready: 0, claimed: 0, ackedTotal: stored.length + 1 })
    },
  )

  it.skipIf(!mountable)(
    `leaves room for each remedy and for acks, and a bound keeps it from filling${where}`,
    async () => {
      const folder = freshFolder()
      const child = new Child<RemediesReport>(remedies, [folder], mounted(TINY_DISK, folder))
      const report = await child.hear()
      await child.end()
      const noRoom = expect.stringContaining('has no room left on its disk')
      expect(report).toEqual({
        filled: noRoom,
        status: expect.stringMatching(/^exit 0: .*\[alarm\] the store: .*retention\.maxDead/s),
        purgeDead: expect.stringMatching(/^exit 0: .*\n\d{2,} purged/s),
        filledByBacklog: noRoom,
        acked: 'settled',
        purge: expect.stringMatching(/^exit 0: \d{2,} purged/),
        configure: expect.stringMatching(/^exit 0: /),
        withMaxDead: 'all',
        withMaxBytes: 'all',
        byAnotherFile: expect.stringMatching(/^exit 1: .*has no room left on its disk/),
        atLast: expect.stringMatching(/^exit 0: .*^scans +0 +- +0 +0 +5 /ms),
      })
    },
  )
})

describe('a disk that cannot be written', () => {
  it.skipIf(!mountable)(`makes every call reject, and the messages are still there${where}`, async () => {
    const path = freshPath()
    const writer = clientOn(path)
    await writer.enqueue('a', 'b')
    await writer.backend.close()
    const folder = path.slice(0, path.lastIndexOf('/'))
    const child = new Child<string[]>(readOnly, [folder], mounted(READ_ONLY, folder))
    const codes = await child.hear()
    await child.end()
    expect(new Set(codes)).toEqual(new Set(['ERR_MILLRACE_BACKEND']))
    expect(await queueOn(backendOn(path)).stats()).toMatchObject({ ready: 2, enqueuedTotal: 2 })
    expectWhole(connect(path))
  })
})
