import { execFileSync } from 'node:child_process'
import { join } from 'node:path'

/** Writes a key and a certificate that signs itself into a folder, and returns their paths. */
export function writeCertificate(folder: string, names = 'DNS:localhost'): { key: string; cert: string } {
  const [key, cert] = [join(folder, 'key.pem'), join(folder, 'cert.pem')]
  execFileSync(
    'openssl',
    [
      ...['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '2'],
      ...['-keyout', key, '-out', cert, '-subj', '/O=millrace', '-addext', `subjectAltName=${names}`],
    ],
    { stdio: 'ignore' },
  )
  return { key, cert }
}
