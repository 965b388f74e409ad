// Shows a model's text.
import MarkdownIt from "markdown-it";
import type { ReactNode } from "react";

// It escapes HTML and rejects script links. An image would let a model send the chat to any server.
const markdown = new MarkdownIt({ linkify: true, breaks: true }).disable("image");
const { rules } = markdown.renderer;
// With tabindex, the keyboard can scroll a wide table or a long line.
rules.table_open = () => '<table tabindex="0" aria-label="Table">';
rules.fence = rules.code_block = (tokens, i) =>
  `<div class="code"><pre tabindex="0">${markdown.utils.escapeHtml(tokens[i].content)}</pre><button type="button" class="small">Copy</button></div>`;

document.addEventListener("click", ({ target }) => {
  if (!(target instanceof Element && target.matches(".code button"))) return;
  const code = target.previousSibling?.textContent?.trimEnd() ?? "";
  navigator.clipboard.writeText(code).then(() => target.replaceChildren("Copied"), () => target.replaceChildren("Not copied"));
});

export function Markdown({ text }: { text: string }): ReactNode {
  // markdown-it has escaped the text of this HTML.
  return <div className="stack markdown" dangerouslySetInnerHTML={{ __html: markdown.render(text) }} />;
}
