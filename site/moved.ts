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
  'manual/coming-from#a-backoff-for-each-kind': 'manual/bullmq-names#options',
  'manual/coming-from#a-hook-for-completed-jobs': 'manual/bullmq-names#a-hook-for-completed-jobs',
  'manual/coming-from#broadway-akka-streams-and-effect': 'manual/from-streams',
  'manual/coming-from#bullmq': 'manual/from-bullmq',
  'manual/coming-from#calls': 'manual/bullmq-names#calls',
  'manual/coming-from#dbos': 'manual/from-inngest#dbos',
  'manual/coming-from#etcd-recipes': 'manual/from-etcd-recipes',
  'manual/coming-from#events-of-other-processes': 'manual/bullmq-names#events-of-other-processes',
  'manual/coming-from#graphile-worker': 'manual/from-graphile-worker',
  'manual/coming-from#inngest': 'manual/from-inngest#inngest',
  'manual/coming-from#move-the-waiting-jobs': 'manual/from-bullmq#move-the-waiting-jobs',
  'manual/coming-from#options': 'manual/bullmq-names#options',
  'manual/coming-from#pg-boss': 'manual/from-pg-boss',
  'manual/coming-from#read-one-job': 'manual/bullmq-names#read-one-job',
  'manual/coming-from#repeatable-jobs': 'manual/bullmq-names#repeatable-jobs',
  'manual/coming-from#step-1-keep-the-behaviour': 'manual/from-bullmq#step-1-keep-the-behaviour',
  'manual/coming-from#step-2-gain': 'manual/from-bullmq#step-2-gain',
  'manual/coming-from#what-still-differs': 'manual/from-bullmq#limits',
  'manual/coming-from#words': 'manual/coming-from',
  'manual/etcd#what-it-costs': 'manual/etcd#how-many-workers-can-share-a-queue',
  'manual/failures#a-429-despite-a-rate-limit': 'manual/rate-limits#after-a-429',
  'manual/failures#a-429-in-an-ordered-stage': 'manual/order#the-results-of-a-stage',
  'manual/failures#a-bad-message-that-looks-like-an-outage': 'manual/outages#a-bad-message-that-looks-like-an-outage',
  'manual/failures#a-daily-quota-or-a-queue-that-drops-messages':
    'manual/outages#a-daily-quota-or-a-queue-that-drops-messages',
  'manual/failures#a-service-that-is-down': 'manual/outages#a-service-that-is-down',
  'manual/failures#a-service-that-says-later': 'manual/outages#a-service-that-says-later',
  'manual/failures#an-sdks-own-429': 'manual/outages#a-service-that-says-later',
  'manual/failures#circuit-breaker': 'manual/outages#circuit-breaker',
  'manual/dead-letters#crashes-and-two-callers-at-once': 'manual/dead-letters#limits',
  'manual/dead-letters#find-a-routed-letter': 'manual/dead-letters#with-the-command-and-the-dashboard',
  'manual/dead-letters#in-the-dashboard': 'manual/dead-letters#with-the-command-and-the-dashboard',
  'manual/dead-letters#letters-that-stay': 'manual/dead-letters#send-routed-letters-back',
  'manual/failures#dead-letters': 'manual/dead-letters',
  'manual/failures#give-up-on-an-endpoint': 'manual/outages#watch-an-outage-and-end-it',
  'manual/failures#handlers-that-hang-or-crash': 'manual/failures#time-out-a-handler-that-hangs',
  'manual/failures#move-dead-letters-to-another-queue': 'manual/dead-letters#route-letters-to-another-queue',
  'manual/failures#on-a-broker': 'manual/outages#limits',
  'manual/failures#several-kinds-of-jobs-on-one-queue': 'manual/outages#several-kinds-of-jobs-on-one-queue',
  'manual/failures#watch-it-and-end-it': 'manual/outages#watch-an-outage-and-end-it',
  'manual/failures#what-counts-as-a-failure': 'manual/failures#nack-a-message',
  'manual/failures#where-messages-wait-out-an-outage': 'manual/outages#a-service-that-is-down',
  'manual/failures#where-the-message-waits': 'manual/outages#a-service-that-says-later',
  'manual/failures#which-errors-count': 'manual/outages#which-errors-count',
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
  'manual/limits#a-service-that-says-later': 'manual/outages#a-service-that-says-later',
  'manual/limits#keys': 'manual/many-tenants#keys',
  'manual/limits#limit-the-backlog-of-each-key': 'manual/many-tenants#limit-the-backlog-of-each-key',
  'manual/limits#priorities-together-with-keys': 'manual/many-tenants#priorities-together-with-keys',
  'manual/limits#rates': 'manual/rate-limits#limit-a-queue',
  'manual/limits#what-it-costs': 'manual/rate-limits#limit-a-queue',
  'manual/limits#where-the-message-waits': 'manual/outages#a-service-that-says-later',
  'manual/many-tenants#a-split': 'manual/many-tenants#many-tenants',
  'manual/many-tenants#a-worker': 'manual/many-tenants#many-tenants',
  'manual/many-tenants#find-the-tenant-that-blocks': 'manual/many-tenants#many-tenants',
  'manual/many-tenants#what-each-setting-protects': 'manual/many-tenants#keys',
  'manual/node-streams#coroutines-of-abort-controller-x': 'manual/coroutines',
  'manual/performance#failures': 'manual/performance#postgresql',
  'manual/plans#older-workers': 'manual/upgrading',
  'manual/production#delivered-twice': 'manual/duplicates#find-out-why-a-message-ran-twice',
  'manual/production#idempotent-effects': 'manual/duplicates#idempotent-effects',
  'manual/production#keep-the-store-from-filling-up': 'manual/history#bound-all-that-grows',
  'manual/production#lanes': 'manual/production#concurrency-and-more-workers',
  'manual/production#log-the-events-of-a-worker': 'manual/production#log-failures-and-warnings',
  'manual/production#pause-and-resume-a-queue': 'manual/steering#pause-and-resume-a-queue',
  'manual/production#process-managers': 'manual/production#docker-kubernetes-and-process-managers',
  'manual/production#warnings': 'manual/production#log-failures-and-warnings',
  'manual/production#what-runworker-turns-on': 'manual/consuming#what-runworker-turns-on',
  'manual/queue#errors': 'manual/queue#limits',
  'manual/queue#look-up-the-status-of-a-message': 'manual/steering#look-up-the-status-of-a-message',
  'manual/queue#remove-a-queue': 'manual/steering#empty-or-remove-a-queue',
  'manual/queue#retry-one-message': 'manual/steering#retry-one-message',
  'manual/queue#shared-settings': 'manual/production#shared-settings',
  'manual/queue#the-order-of-calls': 'manual/queue#limits',
  'manual/recipes#a-401-or-a-bad-deploy': 'manual/failures#a-401-or-a-bad-deploy',
  'manual/recipes#a-long-outage-on-rabbitmq': 'manual/rabbitmq#long-waits-and-outages',
  'manual/recipes#a-loop-in-an-outage': 'manual/coroutines#a-loop-for-production',
  'manual/recipes#an-sdks-own-429': 'manual/outages#a-service-that-says-later',
  'manual/recipes#give-up-on-an-endpoint': 'manual/outages#watch-an-outage-and-end-it',
  'manual/resuming': 'manual/splits#jobs-that-resume',
  'manual/shared-limits': 'manual/rate-limits#one-limit-for-all-workers',
  'manual/shared-limits#after-a-429': 'manual/rate-limits#after-a-429',
  'manual/upgrading#changed-defaults': 'manual/upgrading-older#changed-defaults',
  'manual/upgrading#corrected-results': 'manual/upgrading-older#corrected-results',
  'manual/upgrading#from-060': 'manual/upgrading-older#from-060',
  'manual/upgrading#new-members': 'manual/upgrading-older#corrected-results',
  'manual/upgrading#sizes-of-pipelines': 'manual/upgrading-older#sizes-of-pipelines',
  'manual/upgrading#workflows': 'manual/upgrading-older#corrected-results',
  'manual/upgrading-older#a-queue-with-both-formats': 'manual/upgrading-older#convert-the-store',
  'manual/upgrading-older#backends': 'manual/upgrading-older#other-changes-since-050',
  'manual/upgrading-older#brokers': 'manual/upgrading-older#other-changes-since-050',
  'manual/upgrading-older#corrected-behaviour': 'manual/upgrading-older#from-020',
  'manual/upgrading-older#derived-types': 'manual/upgrading-older#other-changes-since-050',
  'manual/upgrading-older#failures': 'manual/upgrading-older#calls-with-another-meaning',
  'manual/upgrading-older#limits-of-runs-beside-a-worker-of-040': 'manual/upgrading#new-features-beside-old-processes',
  'manual/upgrading-older#marble-tests': 'manual/upgrading-older#calls-with-another-meaning',
  'manual/upgrading-older#new-features-beside-an-old-worker': 'manual/upgrading-older#from-020',
  'manual/upgrading-older#new-members': 'manual/upgrading-older#corrected-results',
  'manual/upgrading-older#old-runs-show-less': 'manual/upgrading-older#from-030',
  'manual/upgrading-older#pipelines': 'manual/upgrading-older#other-changes-since-050',
  'manual/upgrading-older#reserved-names': 'manual/upgrading-older#convert-the-store',
  'manual/upgrading-older#results-and-operators': 'manual/upgrading-older#calls-with-another-meaning',
  'manual/upgrading-older#retried-and-restarted-runs': 'manual/upgrading-older#corrected-results',
  'manual/upgrading-older#rxjs-operators': 'manual/upgrading-older#from-020',
  'manual/upgrading-older#settings-and-names': 'manual/upgrading-older#calls-with-another-meaning',
  'manual/upgrading-older#what-the-upgrade-keeps': 'manual/upgrading-older#convert-the-store',
  'manual/upgrading-older#while-old-processes-still-run': 'manual/upgrading-older#from-030',
  'manual/upgrading-older#workflows': 'manual/upgrading-older#other-changes-since-050',
  'manual/watching#alerts': 'manual/metrics#alerts',
  'manual/watching#prometheus': 'manual/metrics#prometheus',
  'manual/watching#scaling-workers': 'manual/metrics#scaling-workers',
  'manual/watching#success-rates': 'manual/metrics#success-rates',
  'manual/watching#traces-and-metrics-with-opentelemetry': 'manual/metrics#traces-and-metrics-with-opentelemetry',
  'manual/watching#what-a-diagnosis-can-miss': 'manual/watching#limits',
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
