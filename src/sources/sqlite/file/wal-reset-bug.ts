/**
 * Identifies the SQLite versions that have the "WAL-reset bug", so that `Connection` can warn about them. Up to 3.51.2,
 * SQLite can lose a commit if one connection writes while another runs a checkpoint
 * (https://sqlite.org/wal.html#walresetbug).
 */

/** Maps a minor version to its first patch release with the fix. All versions from 3.52 on are fixed. */
const FIXED_FROM: Readonly<Record<number, number>> = { 44: 6, 50: 7, 51: 3 }

export function hasWalResetBug(version: string): boolean {
  const [major = 0, minor = 0, patch = 0] = version.split('.').map(Number)
  return major === 3 && minor < 52 && patch < (FIXED_FROM[minor] ?? Number.POSITIVE_INFINITY)
}
