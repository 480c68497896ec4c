/** The part of `programs.js` that the tests use. */
export interface Program {
  readonly binary: string
}

export const UNPACKED: string
export const REDIS: Program
export const ETCD: Program
export const POSTGRES: Program
export const PGBOUNCER: Program
export const NATS: Program
export const RABBITMQ: Program
export const RABBITMQ_4: Program
export const MOTO: Program
export const NODE_WITHOUT_TEMPORAL: Program
export const IS_CI: boolean
export function isMissing(program: Program): boolean
export function isThere(program: string): boolean
export function pathOf(program: Program): string
export function adviceFor(programs: readonly Program[]): string
export function condaCommand(prefix: string, specs: readonly string[]): string[]
