/**
 * The dashboard's icons, each one SVG path on a 16 × 16 grid. The status icons have different shapes, so they can be
 * told apart without colour.
 */
const CIRCLE = 'M8 1.75a6.25 6.25 0 1 0 0 12.5 6.25 6.25 0 0 0 0-12.5Z'

const PATHS = {
  alarm: 'M5.4 1.75h5.2l3.65 3.65v5.2l-3.65 3.65H5.4L1.75 10.6V5.4ZM8 4.9v3.6M8 11v.01',
  warning: 'M8 2 14.6 13.5H1.4ZM8 6.6v2.7M8 11.4v.01',
  note: `${CIRCLE}M8 7.5V11M8 5v.01`,
  good: `${CIRCLE}M5.4 8.2l1.8 1.8 3.4-3.8`,
  busy: `${CIRCLE}M6.7 5.7v4.6L10.4 8Z`,
  idle: `${CIRCLE}M8 4.8V8l2.2 1.4`,
  pause: 'M5.5 3.5v9M10.5 3.5v9',
  play: 'M5 3.2v9.6L12.6 8Z',
  retry: 'M13.2 9.2A5.3 5.3 0 1 1 12.6 5.3M13.2 2.2v3.4H9.8',
  close: 'M4 4l8 8M12 4l-8 8',
  trash: 'M2.8 4.5h10.4M6.2 4.2V2.5h3.6v1.7M4.2 4.7l.6 8.8h6.4l.6-8.8',
  send: 'M14 2 2 6.8l4.9 2.3L9.2 14ZM14 2 6.9 9.1',
  search: 'M7 2.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9ZM10.4 10.4l3.1 3.1',
  arrow: 'M3 8h10M9 4l4 4-4 4',
  check: 'M3.5 8.4l3 3 6-6.6',
  minus: 'M4.5 8h7',
  leave: 'M6.5 2.5h-4v11h4M6.5 8H14M11 5l3 3-3 3',
  sun: 'M8 5.2a2.8 2.8 0 1 0 0 5.6 2.8 2.8 0 0 0 0-5.6ZM8 1.5v1.2M8 13.3v1.2M1.5 8h1.2M13.3 8h1.2M3.4 3.4l.8.8M11.8 11.8l.8.8M3.4 12.6l.8-.8M11.8 4.2l.8-.8',
  moon: 'M13.5 9.6A5.8 5.8 0 1 1 6.4 2.5a5 5 0 0 0 7.1 7.1Z',
  lock: 'M3.5 7.2h9v6.5h-9ZM5.4 7V4.9a2.6 2.6 0 0 1 5.2 0V7',
  queue: 'M2.5 4h11M2.5 8h11M2.5 12h6.5',
  fork: 'M2 8h11.5M5.5 8c2.5 0 1.5-4.5 4.5-4.5h3.5M5.5 8c2.5 0 1.5 4.5 4.5 4.5h3.5',
  workflow: 'M2.2 2.2h4.6v4.6H2.2ZM9.2 9.2h4.6v4.6H9.2ZM4.5 7v2.5a2 2 0 0 0 2 2H9',
  calendar: 'M2.5 3.7h11v9.8h-11ZM2.5 6.8h11M5.4 2v2.5M10.6 2v2.5',
  inbox: 'M2 9l2-5.8h8L14 9v4H2ZM2 9h3.5l.8 1.6h3.4l.8-1.6H14',
  store: 'M3 4c0-2.7 10-2.7 10 0s-10 2.7-10 0v8c0 2.7 10 2.7 10 0V4M3 8c0 2.7 10 2.7 10 0',
  flag: 'M3.8 14V2.5h8.7L10.6 5.7l1.9 3.2H3.8',
}

export type IconName = keyof typeof PATHS

export function Icon({ name }: { name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  )
}
