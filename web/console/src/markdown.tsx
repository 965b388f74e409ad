// Renders untrusted Markdown. markdown-it only parses: this file turns its tokens into elements
// from a fixed list, so no text ever becomes HTML and no element loads anything.
import MarkdownIt, { type Token } from "markdown-it";
import { type ComponentChild, h, type JSX } from "preact";
import { useMemo } from "preact/hooks";
import { plain } from "./format.ts";
import { highlight } from "./highlight.tsx";
import { CopyButton } from "./ui.tsx";

/** Text after this many characters is shown as plain text. */
export const maxMarkdown = 100_000;
/** A text with more tokens is shown as plain text. A short table can expand to 65,000 cells. */
const maxTokens = 30_000;
const maxUrl = 2048;

class TooComplex extends Error {}

const parser = new MarkdownIt({ html: false, linkify: true, maxNesting: 20 });
// A bare URL needs its scheme, or else a file name such as agent.py would be a link.
parser.linkify.set({ fuzzyLink: false, fuzzyEmail: false });
parser.block.ruler.before("table", "limit", (state) => {
  if (state.tokens.length > maxTokens) throw new TooComplex();
  return false;
});

/** The tags that are rendered as they are, without attributes. */
const simpleTags: ReadonlySet<string> = new Set(["p", "blockquote", "ul", "li", "em", "strong", "s", "thead", "tbody", "tr"]);

/** Returns the URL if a user may follow it: absolute, HTTP or mail, and without credentials. */
export function safeUrl(text: string): string | undefined {
  if (text.length > maxUrl || !/^(?:https?:\/\/|mailto:)/i.test(text) || !URL.canParse(text)) return undefined;
  const url = new URL(text);
  return url.username === "" && url.password === "" ? url.href : undefined;
}

/** Like {@link plain}, but keeps the joiners that emoji and some scripts need. */
const prose = (text: string): string => text.replace(/[^\u200c\u200d]+/g, plain);

const attribute = (token: Token, name: string): string => String(token.attrGet(name) ?? "");

/** Frames content that may be larger than its bubble. */
export function Scrollable({ label, children }: { label: string; children: ComponentChild }) {
  // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard scrolls only what has the focus
  return <figure class="scrollable" aria-label={label} tabIndex={0}>{children}</figure>;
}

/** A block of code. The button copies what the user sees, so without hidden characters. */
function Code({ info, children: code }: { info: string; children: string }): JSX.Element {
  return useMemo(() => (
    <div class="code">
      <Scrollable label="Code"><pre><code>{highlight(code, info)}</code></pre></Scrollable>
      <CopyButton label="the code" text={code.replace(/\n$/, "")} />
    </div>
  ), [code, info]);
}

function link(target: string, children: ComponentChild): ComponentChild {
  const href = safeUrl(target);
  return href === undefined ? children : <a href={href} title={href} target="_blank" rel="noopener noreferrer">{children}</a>;
}

/** Renders a pair of opening and closing tokens. */
function container(token: Token, children: ComponentChild[]): ComponentChild {
  const { tag } = token;
  if (token.hidden) return children;
  if (simpleTags.has(tag)) return h(tag, null, children);
  // The page has the first two heading levels.
  if (token.type === "heading_open") return h(`h${Math.min(6, Number(tag.slice(1)) + 2)}`, null, children);
  switch (tag) {
    case "a":
      return link(attribute(token, "href"), children);
    case "ol":
      return <ol start={Number(attribute(token, "start") || 1)}>{children}</ol>;
    case "table":
      return <Scrollable label="Table"><table aria-label="Table">{children}</table></Scrollable>;
    case "th":
    case "td":
      return h(tag, { class: `align-${/center|right/.exec(attribute(token, "style"))?.[0] ?? "left"}` }, children);
    default:
      return children;
  }
}

/** Renders a token that has no closing token. */
function leaf(token: Token, inLink: boolean): ComponentChild {
  switch (token.type) {
    case "inline":
      return elements(token.children ?? []);
    case "softbreak":
    case "hardbreak":
      return <br />;
    case "hr":
      return <hr />;
    case "code_inline":
      return <code>{plain(token.content)}</code>;
    case "fence":
    case "code_block":
      return <Code info={token.info}>{plain(token.content)}</Code>;
    case "image": {
      const label = `[image${token.content === "" ? "" : `: ${prose(token.content)}`}]`;
      return inLink ? label : link(attribute(token, "src"), label);
    }
    default:
      return prose(token.content);
  }
}

function elements(tokens: readonly Token[]): ComponentChild[] {
  const open: { token: Token; siblings: ComponentChild[] }[] = [];
  let current: ComponentChild[] = [];
  for (const token of tokens) {
    const closed = token.nesting < 0 ? open.pop() : undefined;
    if (closed) {
      closed.siblings.push(container(closed.token, current));
      current = closed.siblings;
    } else if (token.nesting > 0) {
      open.push({ token, siblings: current });
      current = [];
    } else {
      current.push(leaf(token, open.some((o) => o.token.tag === "a")));
    }
  }
  return current;
}

/** Parses a text; undefined if it is too complex to render. */
function parse(text: string): Token[] | undefined {
  try {
    const tokens = parser.parse(text, {});
    const inline = tokens.flatMap((t) => t.children ?? []);
    // maxNesting does not bound emphasis.
    return tokens.length + inline.length > maxTokens || inline.some((t) => t.level > 20) ? undefined : tokens;
  } catch (e) {
    if (e instanceof TooComplex) return undefined;
    throw e;
  }
}

/** Renders a text, which may end in the middle of any construct. */
export function renderMarkdown(text: string): ComponentChild[] {
  const end = text.length <= maxMarkdown ? text.length : text.lastIndexOf("\n", maxMarkdown) + 1;
  const tokens = parse(text.slice(0, end));
  const rest = tokens ? text.slice(end) : text;
  return [elements(tokens ?? []), rest === "" ? null : <p key="rest" class="bubble-text">{prose(rest)}</p>];
}

/** Shows untrusted Markdown. */
export function Markdown({ text }: { text: string }) {
  return useMemo(() => <div class="markdown" dir="auto">{renderMarkdown(text)}</div>, [text]);
}
