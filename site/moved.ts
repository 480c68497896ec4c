/**
 * Keeps the addresses of earlier releases working. A static server cannot redirect, and never sees an anchor. So each page runs a script
 * that looks its own address up, and a page that is gone leaves a stub with that script.
 */
import { posix } from 'node:path'
import type { Page } from './page.js'

/** Old and new addresses below `docs`. A section without an entry follows its page, and keeps its anchor. */
export const MOVED: Readonly<Record<string, string>> = {
  'decisions/0039-bulkhead': 'decisions/0043-shared-lanes#a-fixed-bound-for-each-key',
  'guide/3-failures#when-a-service-says-later': 'guide/3-failures#when-a-service-is-down-or-says-later',
  'guide/5-first-workflow': 'guide/6-first-workflow',
  'guide/6-schedules': 'guide/7-schedules',
  'guide/7-schedules#run-scheduleswork-beside-the-queues-worker':
    'guide/7-schedules#run-schedulesrunworker-beside-the-queues-worker',
  'guide/7-tests': 'guide/8-tests',
  'guide/8-production': 'guide/5-production',
  'guide/8-production#deploy-while-runs-are-open': 'guide/6-first-workflow#deploy-while-runs-are-open',
  'guide/8-production#find-a-finished-message': 'manual/history#keep-finished-messages',
  'manual/coming-from#a-backoff-for-each-kind': 'manual/coming-from#options',
  'manual/failures#a-429-in-an-ordered-stage': 'manual/order#the-results-of-a-stage',
  'manual/failures#where-messages-wait-out-an-outage': 'manual/failures#a-service-that-is-down',
  'manual/how-it-is-tested#a-long-import': 'manual/how-it-is-tested#the-campaign',
  'manual/how-it-is-tested#an-adaptive-concurrency': 'manual/how-it-is-tested#other-searches',
  'manual/how-it-is-tested#an-outage': 'manual/how-it-is-tested#the-campaign',
  'manual/how-it-is-tested#imports-with-ordinary-mistakes': 'manual/how-it-is-tested#other-searches',
  'manual/how-it-is-tested#isolation': 'manual/how-it-is-tested#other-searches',
  'manual/how-it-is-tested#on-brokers': 'manual/how-it-is-tested#the-campaign',
  'manual/how-it-is-tested#outages': 'manual/how-it-is-tested#other-searches',
  'manual/how-it-is-tested#runworker': 'manual/how-it-is-tested#other-searches',
  'manual/how-it-is-tested#the-advice-of-reports': 'manual/how-it-is-tested#other-searches',
  'manual/how-it-is-tested#two-releases-compared': 'manual/how-it-is-tested#other-searches',
  'manual/limits': 'manual/rate-limits',
  'manual/limits#a-service-that-says-later': 'manual/failures#a-service-that-says-later',
  'manual/limits#keys': 'manual/many-tenants#keys',
  'manual/limits#limit-the-backlog-of-each-key': 'manual/many-tenants#limit-the-backlog-of-each-key',
  'manual/limits#priorities-together-with-keys': 'manual/many-tenants#priorities-together-with-keys',
  'manual/limits#rates': 'manual/rate-limits#limit-a-queue',
  'manual/limits#what-it-costs': 'manual/rate-limits#limit-a-queue',
  'manual/limits#where-the-message-waits': 'manual/failures#where-the-message-waits',
  'manual/many-tenants#a-split': 'manual/many-tenants#many-tenants',
  'manual/many-tenants#a-worker': 'manual/many-tenants#many-tenants',
  'manual/many-tenants#what-each-setting-protects': 'manual/many-tenants#keys',
  'manual/node-streams#coroutines-of-abort-controller-x': 'manual/coroutines',
  'manual/outages': 'manual/failures#a-service-that-is-down',
  'manual/performance#failures': 'manual/performance#postgresql',
  'manual/plans#older-workers': 'manual/upgrading',
  'manual/recipes#a-401-or-a-bad-deploy': 'manual/failures#a-401-or-a-bad-deploy',
  'manual/recipes#a-long-outage-on-rabbitmq': 'manual/rabbitmq#long-waits-and-outages',
  'manual/recipes#a-loop-in-an-outage': 'manual/coroutines#a-loop-for-production',
  'manual/recipes#an-sdks-own-429': 'manual/failures#an-sdks-own-429',
  'manual/recipes#give-up-on-an-endpoint': 'manual/failures#give-up-on-an-endpoint',
  'manual/resuming': 'manual/splits#jobs-that-resume',
  'manual/shared-limits': 'manual/rate-limits#one-limit-for-all-workers',
  'manual/shared-limits#after-a-429': 'manual/failures#a-429-despite-a-rate-limit',
  'manual/upgrading#changed-defaults': 'manual/upgrading-older#changed-defaults',
  'manual/upgrading#corrected-results': 'manual/upgrading-older#corrected-results',
  'manual/upgrading#from-060': 'manual/upgrading-older#from-060',
  'manual/upgrading#new-members': 'manual/upgrading-older#new-members',
  'manual/upgrading#sizes-of-pipelines': 'manual/upgrading-older#sizes-of-pipelines',
  'manual/upgrading#workflows': 'manual/upgrading-older#retried-and-restarted-runs',
}

/** Returns the new address of a page, relative to the old one. The browser gets this function as text, so it uses only its arguments. */
export function newAddress(moved: typeof MOVED, path: string, hash: string): string | undefined {
  const [, old = ''] = /docs\/(\w+\/[\w-]+)(\.html)?$/.exec(path) ?? []
  const [page, anchor] = (moved[old + hash] ?? moved[old]?.replace(/#.*|$/, hash))?.split('#') ?? []
  return page && `../${page}.html${anchor ? `#${anchor}` : ''}`
}

export const REDIRECT_SCRIPT = `{
  const address = (${newAddress})(${JSON.stringify(MOVED)}, location.pathname, location.hash)
  if (address) location.replace(address)
}`

/** For each page that is gone, a file for browsers, and one for the readers of an old `llms.txt`. */
export function stubs(): Page[] {
  const gone = Object.keys(MOVED).filter((address) => !address.includes('#'))
  return gone.flatMap((old) => {
    const path = posix.join('docs', old)
    const address = newAddress(MOVED, path, '') ?? ''
    const head = `<!doctype html><title>Moved</title><link rel="icon" href="data:,"><script>${REDIRECT_SCRIPT}</script>`
    return [
      { path: `${path}.html`, text: `${head}<a href="${address}">This page has moved.</a>\n` },
      { path: `${path}.md`, text: `# Moved\n\n[This page has moved.](${address.replace('.html', '.md')})\n` },
    ]
  })
}
