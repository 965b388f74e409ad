// Compares a tool call with its tool, so that a replay notices what a deploy has changed.
import type { JSONSchema7 } from "ai";

type Schema = JSONSchema7 | boolean | undefined;

/** Describes where arguments do not fit a schema. Unlike a validator, it reports an unknown argument, which zod would drop. */
export function faultsOf(value: unknown, schema: Schema, path: string = ""): string[] {
  if (typeof schema !== "object") return [];
  const options: Schema[] | undefined = schema.anyOf ?? schema.oneOf;
  if (options) return options.map((option) => faultsOf(value, option, path)).sort((a, b) => a.length - b.length)[0] ?? [];
  if (!admits(schema, value)) return [`does not take the value of "${path}"`];
  const { items, properties } = schema;
  const required: string[] = schema.required ?? [];
  if (Array.isArray(value)) return value.flatMap((item, index) => faultsOf(item, Array.isArray(items) ? items[index] : items, path));
  if (typeof value !== "object" || value === null || !properties) return [];
  const prefix: string = path && `${path}.`;
  const faults: string[] = required.filter((name) => !(name in value)).map((name) => `requires the argument "${prefix}${name}"`);
  for (const [name, item] of Object.entries(value)) {
    if (Object.hasOwn(properties, name)) faults.push(...faultsOf(item, properties[name], prefix + name));
    else if (!schema.additionalProperties) faults.push(`has no argument "${prefix}${name}"`);
  }
  return faults;
}

function admits(schema: JSONSchema7, value: unknown): boolean {
  const values: unknown[] = schema.enum ?? [schema.const ?? value];
  const types: string[] = [schema.type ?? []].flat();
  return values.includes(value) && (types.length === 0 || typesOf(value).some((type) => types.includes(type)));
}

function typesOf(value: unknown): string[] {
  if (value === null) return ["null"];
  if (Array.isArray(value)) return ["array"];
  return Number.isInteger(value) ? ["integer", "number"] : [typeof value];
}
