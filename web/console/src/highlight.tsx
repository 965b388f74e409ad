// Colours untrusted code. sugar-high only splits it into tokens, so no text ever becomes HTML.
import type { ComponentChild } from "preact";
import { parse, type TokenType } from "sugar-high/core";
import { lang, languages } from "sugar-high/lang";

/** Longer code stays plain, because a streamed block is parsed again for each piece. */
const maxHighlighted = 20_000;

const tones: Partial<Record<TokenType, string>> = { keyword: "violet", string: "green", comment: "grey", class: "blue", entity: "blue", property: "brown" };

/** Returns code with its colours. `info` is what follows its fence, and begins with the language. */
export function highlight(code: string, info: string): ComponentChild {
  const id = lang(info.trim().split(/\s/)[0] ?? "");
  const language = languages.find((l) => l.id === id);
  if (!language || code.length > maxHighlighted) return code;
  const pieces: ComponentChild[] = [];
  let done = 0;
  let searched = 0;
  // The pieces are slices of the code itself, so a fault of the tokenizer cannot change the text.
  for (const { type, value } of parse(code, language.config).lines.flatMap((line) => line.tokens)) {
    const at = code.indexOf(value, searched);
    if (at < 0) break;
    searched = at + value.length;
    if (!tones[type] || value === "") continue;
    pieces.push(code.slice(done, at), <span key={at} class={`tone-${tones[type]}`}>{value}</span>);
    done = searched;
  }
  return [...pieces, code.slice(done)];
}
