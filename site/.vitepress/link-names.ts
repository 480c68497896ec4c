/** Rules for the Markdown renderer. They link the names in backticks, and the types in a signature, to the reference. */
import type { MarkdownRenderer } from 'vitepress'
import { addressOf, type Meanings, topicsOf } from '../names.ts'

type Token = ReturnType<MarkdownRenderer['parse']>[number]

export function linkNames(markdown: MarkdownRenderer, meanings: Meanings): void {
  const { renderer, utils } = markdown
  const { fence } = renderer.rules

  markdown.core.ruler.push('link-names', ({ tokens, src, Token }) => {
    const topics = topicsOf(src)
    const link = (token: Token, href: string | undefined): Token[] =>
      href
        ? [
            Object.assign(new Token('link_open', 'a', 1), {
              attrs: [
                ['href', href],
                ['class', 'name'],
              ],
            }),
            token,
            new Token('link_close', 'a', -1),
          ]
        : [token]
    for (const [index, block] of tokens.entries()) {
      if (!block.children || tokens[index - 1]?.type === 'heading_open') continue
      let isInLink = false
      block.children = block.children.flatMap((token) => {
        if (token.tag === 'a') isInLink = token.nesting === 1
        if (token.type !== 'code_inline' || isInLink) return token
        return link(token, addressOf(meanings, token.content, topics))
      })
    }
  })

  renderer.rules.fence = (tokens, index, options, page, self) => {
    const { info, content } = tokens[index] as Token
    if (info !== 'ts signature') return fence?.(tokens, index, options, page, self) ?? ''
    const html = utils.escapeHtml(content).replaceAll(/(?<!^(?:class|interface|type|new) )\b[A-Z]\w+/g, (name) => {
      const address = meanings[name]?.[0]
      return address ? markdown.renderInline(`[${name}](${address})`, page) : name
    })
    return `<pre class="signature" v-pre>${html}</pre>`
  }

  // Vue would take `{{` for a template.
  renderer.rules.code_inline = (tokens, index) => `<code v-pre>${utils.escapeHtml(tokens[index]?.content ?? '')}</code>`
}
