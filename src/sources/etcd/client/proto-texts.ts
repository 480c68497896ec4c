/** The `.proto` files of etcd3, by name. The build fills this in (`tsdown.config.ts`); the sources need no copy. */
export const PROTO_TEXTS: Readonly<Record<string, string>> = {}
