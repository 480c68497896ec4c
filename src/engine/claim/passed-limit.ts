/** A `rateLimit` that a delivery has passed, for the key of that delivery or of its batch. */
export interface PassedLimit {
  readonly key: string | undefined
  readonly isShared: boolean
  /** How much of the limit the call takes, in the same unit as `burst`. */
  readonly cost: number
  readonly burst: number
  /** How long the limit takes to save up its `burst`. */
  readonly burstMs: number
  /** The step whose calls the limit counts. `undefined` until a stage or a handler gets the delivery. */
  readonly payer: object | undefined
  /** The end of its cooldown. It may have passed. */
  coolsUntil(): number
  coolDown(ms: number): void
  endCooldown(): void
}
