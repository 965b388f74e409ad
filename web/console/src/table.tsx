import type { ComponentChildren, JSX } from "preact";

/** A column of a {@link Table}. */
export interface Column<T> {
  title: string;
  cell: (row: T) => ComponentChildren;
  /** "number" aligns right. "wide" takes the spare width and truncates its text. */
  class?: "number" | "wide";
}

/** How a table shows its rows. */
export interface Layout<T> {
  /** The table's test id. */
  id: string;
  label: string;
  columns: readonly Column<T>[];
  /** Unique among the rows. */
  keyOf: (row: T) => string;
  /** The URL that the row opens. The first cell is the link. */
  linkOf?: (row: T) => string;
  attributesOf?: (row: T) => Record<`data-${string}`, string>;
}

/** Follows the row's link, unless the click was on a control or has selected text. */
function open(e: JSX.TargetedMouseEvent<HTMLTableRowElement>): void {
  if ((e.target as Element).closest("a, button, dialog") || getSelection()?.isCollapsed === false) return;
  e.currentTarget.querySelector<HTMLAnchorElement>("a.row-link")?.click();
}

/** A table whose rows open. */
export function Table<T>({ layout, rows }: { layout: Layout<T>; rows: readonly T[] }): JSX.Element {
  const { id, label, columns, keyOf, linkOf, attributesOf } = layout;
  return (
    <div class="scroll">
      <table data-testid={id} aria-label={label} class={linkOf ? "opens" : undefined}>
        <thead><tr>{columns.map((c) => <th key={c.title} scope="col" class={c.class}>{c.title}</th>)}</tr></thead>
        <tbody>
          {rows.map((row) => (
            <tr key={keyOf(row)} data-id={keyOf(row)} {...attributesOf?.(row)} onClick={open}>
              {columns.map((c, i) => (
                <td key={c.title} class={c.class} data-title={c.title}>{i === 0 && linkOf ? <a class="row-link" href={linkOf(row)}>{c.cell(row)}</a> : c.cell(row)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
