/**
 * Protects users whose Redis URL has `?hashTag=`. An older release ignored that parameter, and stored the queues under
 * Redis keys without the tag. This release uses tagged keys, so it would not see those messages.
 *
 * This subclass of the backend throws when such a queue is opened, so that its messages are not left behind unnoticed.
 * If the queue also exists under the tagged keys, it only warns. It cannot simply use the untagged keys, because they
 * may belong to another application: keeping applications apart is the purpose of the tag.
 *
 * `redisBackend()` uses the subclass if the tag comes only from the URL, and the target is not a cluster.
 */
import { BackendError } from '../../../contract/errors/errors.ts'
import { describeName } from '../../../contract/text/safe-text.ts'
import { type Durability, RedisBackend } from '../backend.ts'
import { Script } from '../calls/script.ts'
import type { Target } from '../connection/target.ts'
import { OLD_SUFFIX, prefixOf, SUFFIXES } from '../keys.ts'

const EXISTS = new Script("return redis.call('EXISTS', unpack(KEYS))")
const PROBLEM =
  'is stored under Redis keys without a hash tag, because older releases ignored the hashTag parameter of the URL'
const REMEDY =
  'To keep processing the messages under those keys, take hashTag out of the URL. ' +
  'To leave them behind and use the tagged keys, pass the tag as an option: redisBackend(url, { hashTag })'

/** A backend whose `hashTag` is set in the URL, but not in the options. */
export class UrlTagBackend extends RedisBackend {
  readonly #keyPrefix: string

  constructor(target: Target, hashTag: string, durability: Durability) {
    super(target, hashTag, durability)
    this.#keyPrefix = target.keyPrefix
  }

  /**
   * Creates a driver that checks whether an older release has stored this queue without the hash tag. The check runs in
   * `settings()`, because that is the first request of every queue.
   */
  protected override createDriver(queue: string) {
    const driver = super.createDriver(queue)
    const settings = driver.settings.bind(driver)
    let isChecked = false
    driver.settings = async (proposed) => {
      if (!isChecked) await this.#check(queue)
      isChecked = true
      return settings(proposed)
    }
    return driver
  }

  async #check(queue: string): Promise<void> {
    if (!(await this.#exists(prefixOf({ keyPrefix: this.#keyPrefix, hashTag: undefined }, queue)))) return
    if (!(await this.#exists(this.prefixOf(queue))))
      throw new BackendError(`queue ${describeName(queue)} ${PROBLEM}. ${REMEDY}`)
    this.warn('MILLRACE_TARGET', `another queue with the same name ${PROBLEM}. ${REMEDY}`, queue)
  }

  async #exists(prefix: string): Promise<boolean> {
    const keys = [SUFFIXES[0], OLD_SUFFIX].map((suffix) => `${prefix}:${suffix}`)
    // The Redis ACL may deny access to keys without the hash tag. An older release with this URL was then denied too,
    // so it cannot have stored a queue there.
    const found = await this.run(EXISTS, keys, []).catch((error) => {
      if (/NOPERM/.test(String(error))) return 0
      throw error
    })
    return found !== 0
  }
}
