// biome-ignore lint/correctness/useImportExtensions: the file is a style sheet
import './style.css'

export { default } from 'vitepress/theme'
