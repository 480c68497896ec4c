import { execSync } from 'node:child_process'
import { type Browser, chromium } from 'playwright-core'

export function launchChromium(): Promise<Browser> {
  const path = execSync('command -v "$MILLRACE_CHROMIUM" || command -v chromium || true', { encoding: 'utf8' }).trim()
  if (!path) throw new Error('chromium is not on the PATH: run `npm run setup`, or name it in MILLRACE_CHROMIUM')
  return chromium.launch({ executablePath: path, args: ['--disable-gpu', '--disable-quic'] })
}
