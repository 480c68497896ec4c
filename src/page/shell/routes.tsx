/**
 * The dashboard's router, which `app.tsx` calls: maps the URL fragment to a view. `links` in `text/address.ts` builds
 * the same URLs.
 */
import type { ComponentChildren } from 'preact'
import { LinkButton } from '../parts/controls.tsx'
import { Heading } from '../parts/layout.tsx'
import { Empty } from '../parts/states.tsx'
import { type Address, links } from '../text/address.ts'
import { DeadLettersView } from '../views/dead/dead-letters.tsx'
import { DeadQueuesView } from '../views/dead/dead-queues.tsx'
import { MessageView } from '../views/messages/message.tsx'
import { OverviewView } from '../views/overview/overview.tsx'
import { QueueView } from '../views/queue/queue.tsx'
import { SchedulesView } from '../views/schedules.tsx'
import { RunView } from '../views/workflows/run.tsx'
import { WorkflowView } from '../views/workflows/workflow.tsx'
import { WorkflowsView } from '../views/workflows/workflows.tsx'
import type { Section } from './top-bar.tsx'

export function viewAt({ path, query }: Address): { section?: Section; view: ComponentChildren } {
  const [, name = '', , id = ''] = path
  switch (path.map((part, index) => (index % 2 === 1 ? '*' : part)).join('/')) {
    case '':
    case 'queues':
      return { section: 'queues', view: <OverviewView query={query} /> }
    case 'queues/*':
      return { section: 'queues', view: <QueueView queue={name} query={query} /> }
    case 'queues/*/messages/*':
      return { section: 'queues', view: <MessageView queue={name} id={id} number={query['number']} /> }
    case 'queues/*/dead':
      return { section: 'dead', view: <DeadLettersView queue={name} query={query} /> }
    case 'dead':
      return { section: 'dead', view: <DeadQueuesView /> }
    case 'workflows':
      return { section: 'workflows', view: <WorkflowsView query={query} /> }
    case 'workflows/*':
      return { section: 'workflows', view: <WorkflowView workflow={name} query={query} /> }
    case 'workflows/*/runs/*':
      return { section: 'workflows', view: <RunView workflow={name} id={id} query={query} /> }
    case 'schedules':
      return { section: 'schedules', view: <SchedulesView query={query} /> }
    default:
      return { view: <NoView /> }
  }
}

function NoView() {
  const home = <LinkButton href={links.queues()}>Show all queues</LinkButton>
  return (
    <>
      <Heading title="Not found" />
      <div class="card">
        <Empty icon="search" title="No view has this address" action={home}>
          The link may have been cut short.
        </Empty>
      </div>
    </>
  )
}
