/**
 * Computes the layout of the pipeline diagram for `pipeline.tsx`. Positions are in grid cells, so the CSS can stretch
 * the grid, or rotate it for a phone.
 */

export interface Place {
  /** The step's column: the length of the longest path from a source to it. */
  readonly depth: number
  /** The step's row. Each source and each branch gets its own row. */
  readonly track: number
}

/** Half of the gap between two boxes, as in `pipeline.css`. */
const MARGIN = 0.09

/**
 * Assigns a grid position to each step. `feeds[i]` lists the steps directly downstream of step `i`. A link back to an
 * earlier step is ignored. Such a link appears when a pipeline uses the same limit twice.
 */
export function placeSteps(feeds: readonly (readonly number[])[]): Place[] {
  const places: Place[] = []
  const lastOfTrack: Place[] = []
  for (const index of feeds.keys()) {
    const upstream = places.filter((_, from) => feeds[from]?.includes(index))
    const continued = lastOfTrack.findIndex((last) => upstream.includes(last))
    const place = {
      depth: Math.max(0, ...upstream.map(({ depth }) => depth + 1)),
      track: continued < 0 ? lastOfTrack.length : continued,
    }
    lastOfTrack[place.track] = place
    places.push(place)
  }
  return places
}

/**
 * Returns the SVG path between the centres of two boxes. A branch leaves its row early and rejoins late, so that it
 * passes behind no box in that row.
 */
export function pathBetween(from: Place, to: Place): string {
  const bend = to.track > from.track ? from.depth + 1 : to.depth
  const [start, end] = [from.track + 0.5, to.track + 0.5]
  return `M${from.depth + 0.5} ${start}H${bend - MARGIN}C${bend + MARGIN / 2} ${start} ${bend - MARGIN} ${end} ${bend + MARGIN / 2} ${end}H${to.depth + 0.5}`
}
