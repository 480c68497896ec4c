/**
 * Reads and validates the TLS certificate and key files that a store's URL names, so that a backend can report a bad
 * file clearly and early.
 *
 * Node itself ignores a CA certificate that it cannot parse, and rejects a bad key only when a socket connects. A
 * client would report both problems as an outage of the store.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { badTarget, withHome } from './store-url.ts'

type Role = 'ca' | 'cert' | 'key'
type TlsFiles = Partial<Record<Role, Buffer>>

/** The contents of the TLS files, merged with any `tls.connect` options that the user has passed. */
interface TlsOptions extends Partial<Record<Role, unknown>> {
  readonly passphrase?: string | undefined
  readonly rejectUnauthorized?: boolean | undefined
}

const ROLES: readonly Role[] = ['ca', 'cert', 'key']
const CERTIFICATE = /-----BEGIN [A-Z\d ]*CERTIFICATE-----/
const PRIVATE_KEY = /-----BEGIN [A-Z\d ]*PRIVATE KEY-----/
const DER_SEQUENCE = 0x30

export const BAD_IDENTITY = "Node refuses the client's certificate or key for TLS"

/** Whether OpenSSL could not load a certificate or a key. The errors of a handshake have other codes. */
export function isBadIdentity(error: Error): boolean {
  return 'code' in error && String(error.code).startsWith('ERR_OSSL_')
}

/** Reads the files that the parameters `ca`, `cert` and `key` name. */
export function tlsFilesOf(parameters: ReadonlyMap<string, string>): TlsFiles {
  if (parameters.has('cert') !== parameters.has('key')) throw badTarget('must have both cert and key, or neither')
  const read = (name: Role): Buffer => {
    try {
      return readFileSync(withHome(parameters.get(name) ?? ''))
    } catch (error) {
      throw badTarget(`names a file as ${name} that cannot be read: ${(error as NodeJS.ErrnoException).code}`)
    }
  }
  return Object.fromEntries(ROLES.filter((name) => parameters.has(name)).map((name) => [name, read(name)]))
}

export function checkTlsFiles(options: TlsOptions): void {
  const flaw = flawOfTlsFiles(options)
  if (flaw) throw badTarget(flaw)
}

/**
 * Describes what is wrong with one of the TLS files, or returns `undefined` if all are valid. The text continues a
 * sentence that starts with "the URL". `names` gives the URL parameter for each file.
 */
export function flawOfTlsFiles(options: TlsOptions, names?: Readonly<Record<Role, string>>): string | undefined {
  const checksServer = options.rejectUnauthorized ?? process.env['NODE_TLS_REJECT_UNAUTHORIZED'] !== '0'
  for (const role of ROLES) {
    const bytes = options[role]
    if (!Buffer.isBuffer(bytes) || (role === 'ca' && !checksServer)) continue
    const flaw = role === 'key' ? flawOfKey(bytes, options) : flawOfCertificate(bytes)
    if (flaw) return `names a file as ${names?.[role] ?? role} that ${flaw}`
  }
  return undefined
}

function flawOfCertificate(bytes: Buffer): string | undefined {
  const text = bytes.toString('latin1')
  if (CERTIFICATE.test(text)) return attempt(() => new X509Certificate(bytes)) ? undefined : 'has a damaged certificate'
  if (PRIVATE_KEY.test(text)) return 'has a private key instead of a certificate. Are the files swapped?'
  return flawOfForm(text) ?? 'has no certificate in PEM'
}

function flawOfKey(bytes: Buffer, { cert, passphrase = '' }: TlsOptions): string | undefined {
  const text = bytes.toString('latin1')
  if (!PRIVATE_KEY.test(text)) return flawOfForm(text) ?? 'has no private key in PEM'
  const key = attempt(() => createPrivateKey({ key: bytes, passphrase }))
  if (!key)
    return text.includes('ENCRYPTED') ? 'needs its passphrase. Decrypt it with openssl pkey' : 'has a damaged key'
  if (!Buffer.isBuffer(cert) || new X509Certificate(cert).checkPrivateKey(key)) return undefined
  return "does not belong to the client's certificate"
}

/** Diagnoses a file that lacks the expected PEM block: it may be empty, UTF-16 or binary. */
function flawOfForm(text: string): string | undefined {
  if (text.trim() === '') return 'is empty'
  if (text.includes([...'BEGIN'].join('\0'))) return 'is in UTF-16. Save it as UTF-8'
  if (text.charCodeAt(0) === DER_SEQUENCE) return 'is binary, such as DER or PKCS #12. Convert it to PEM'
  return undefined
}

function attempt<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}
