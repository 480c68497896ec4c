/** Places the steps of a pipeline on a grid. The unit is one cell, so the style sheet can stretch the grid, or turn it for a phone. */

export interface Place {
  /** How many steps lie upstream of it, on the longest path. */
  readonly depth: number
  /** Each source and each branch has a track of its own. */
  readonly track: number
}

/** Half of the gap between two boxes, as in `pipeline.css`. */
const MARGIN = 0.09

/** `feeds` has the indexes downstream of each step. A link to an earlier step comes from a limit that is used twice, and is ignored. */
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

/** An SVG path between two centres. A branch leaves its track early and joins late, so it passes behind no box of that track. */
export function pathBetween(from: Place, to: Place): string {
  const bend = to.track > from.track ? from.depth + 1 : to.depth
  const [start, end] = [from.track + 0.5, to.track + 0.5]
  return `M${from.depth + 0.5} ${start}H${bend - MARGIN}C${bend + MARGIN / 2} ${start} ${bend - MARGIN} ${end} ${bend + MARGIN / 2} ${end}H${to.depth + 0.5}`
}
