/**
 * Embedded copies of etcd3's `.proto` files, by name, for `proto-files.ts`. The build (`tsdown.config.ts`) fills in
 * this object. It is empty in the source, where the real files are available.
 */
export const PROTO_TEXTS: Readonly<Record<string, string>> = {}
