/**
 * Lets the package `etcd3` load inside a bundle, where its `.proto` files are missing. `target.ts` wraps the loading of
 * the package in `withProtoFiles`.
 *
 * etcd3 reads three such files while it loads, and has no option to supply them. A bundler includes none of them, and a
 * tool that traces a deployment's files finds only the first. So this file serves embedded copies.
 */
import fs from 'node:fs'
import { PROTO_TEXTS } from './proto-texts.ts'

/**
 * Runs `load` with `fs.readFileSync` patched to serve the `.proto` files from our embedded copies. `load` is
 * synchronous, so no other code sees the patch.
 */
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
  // Use the real file only if it is inside the etcd3 package. Next to a bundle, a file with the same name belongs to
  // the application.
  return folder === 'etcd3' && fs.existsSync(path) ? undefined : PROTO_TEXTS[name]
}
