/** The names that the adapters give to their steps, and what a reader needs of each. */
const forms: readonly (readonly [RegExp, string])[] = [
  // Pydantic AI and OpenAI Agents
  [/^round (\d+) .*__model\.request\S* [0-9a-f]{16} \d+$/, "model request $1"],
  [/^round \d+ (.+) [0-9a-f]{16}(?: \d+)?$/, "$1"],
  [/^(input guardrail .+) [0-9a-f]{16} \d+$/, "$1"],
  // LangGraph
  [/^(node .+) [0-9a-f-]{36}$/, "$1"],
  // the AI SDK
  [/^model (\d+)$/, "model request $1"],
  [/^((?:tool|rule) \S+) \S+ \d+$/, "$1"],
];

/** Returns the name of an adapter's step without its digests and counters. Any other name stays as it is. */
export function stepTitle(name: string): string {
  const round = /^round (\d+) model [0-9a-f]{16} \d+$/.exec(name)?.[1];
  if (round) return `model request ${Number(round) + 1}`; // OpenAI Agents counts from 0
  const form = forms.find(([pattern]) => pattern.test(name));
  return form ? name.replace(...form) : name;
}
