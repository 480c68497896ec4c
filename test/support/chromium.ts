import { execSync } from 'node:child_process'
import { type Browser, chromium } from 'playwright-core'

const FLAGS = [
  '--disable-gpu',
  '--disable-quic',
  // A key scrolls by an animation, and Chromium drops that animation if a busy machine has not yet painted the box.
  '--disable-smooth-scrolling',
]

export function launchChromium(): Promise<Browser> {
  const path = execSync('command -v "$MILLRACE_CHROMIUM" || command -v chromium || true', { encoding: 'utf8' }).trim()
  if (!path) throw new Error('chromium is not on the PATH: run `npm run setup`, or name it in MILLRACE_CHROMIUM')
  return chromium.launch({ executablePath: path, args: FLAGS })
}
