export { type Bounds, LookAhead } from '../../engine/lanes/look-ahead.js'
