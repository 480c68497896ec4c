/**
 * A minimal MessagePack decoder for the values that the backend's Lua script writes with `cmsgpack`. Those values are
 * the optional fields of a stored message, such as its errors, and the record that says a message key's service is
 * down.
 */

export function unpack<T>(bytes: Buffer): T {
  return new Reader(bytes).readValue() as T
}

class Reader {
  readonly bytes: Buffer
  #at = 0

  constructor(bytes: Buffer) {
    this.bytes = bytes
  }

  readValue(): unknown {
    const tag = this.#readUnsigned(1)
    if (tag < 0x80) return tag
    if (tag < 0x90) return this.#readMap(tag - 0x80)
    if (tag < 0xa0) return this.#readList(tag - 0x90)
    if (tag < 0xc0) return this.#take(tag - 0xa0).toString()
    if (tag < 0xc4) return tag === 0xc0 ? undefined : tag === 0xc3
    if (tag < 0xd4) return this.#readNumber(tag)
    if (tag < 0xdc) return this.#take(this.#readUnsigned(2 ** (tag - 0xd9))).toString()
    if (tag < 0xde) return this.#readList(this.#readUnsigned(2 ** (tag - 0xdb)))
    if (tag < 0xe0) return this.#readMap(this.#readUnsigned(2 ** (tag - 0xdd)))
    return tag - 0x100
  }

  #readNumber(tag: number): number {
    if (tag === 0xca) return this.#take(4).readFloatBE()
    if (tag === 0xcb) return this.#take(8).readDoubleBE()
    const size = 2 ** (tag % 4)
    if (size === 8) return Number(this.#take(size).readBigInt64BE())
    return tag < 0xd0 ? this.#readUnsigned(size) : this.#take(size).readIntBE(0, size)
  }

  #readMap(length: number): object {
    return Object.fromEntries(Array.from({ length }, () => this.#readList(2)))
  }

  #readList(length: number): unknown[] {
    return Array.from({ length }, () => this.readValue())
  }

  #readUnsigned(size: number): number {
    return this.#take(size).readUIntBE(0, size)
  }

  #take(size: number): Buffer {
    this.#at += size
    return this.bytes.subarray(this.#at - size, this.#at)
  }
}
