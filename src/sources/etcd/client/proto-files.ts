/**
 * Lets etcd3 load without its `.proto` files. It reads three while it loads, and has no option to take them from elsewhere. A
 * bundle has none of them, and a file tracer finds only the first.
 */
import fs from 'node:fs'
import { PROTO_TEXTS } from './proto-texts.ts'

/** Runs `load`, and answers its reads of these files from our copy. No other code runs meanwhile, because `load` is synchronous. */
export function withProtoFiles<T>(load: () => T): T {
  const { readFileSync } = fs
  const read = (...args: Parameters<typeof readFileSync>) => copyOf(String(args[0])) ?? readFileSync(...args)
  Object.assign(fs, { readFileSync: read })
  try {
    return load()
  } finally {
    Object.assign(fs, { readFileSync })
  }
}

function copyOf(path: string): string | undefined {
  const [, folder, name = ''] = /([^\\/]*)[\\/]proto[\\/](\w+\.proto)$/.exec(path) ?? []
  // Beside a bundle, a file of the same name belongs to the application.
  return folder === 'etcd3' && fs.existsSync(path) ? undefined : PROTO_TEXTS[name]
}
