// Keeps what a person has typed in her tab, across a reload and until she signs out. Each key begins with her id.
import { useState } from "react";

export function recall(key: string[]): string | null {
  return sessionStorage.getItem(JSON.stringify(key));
}

export function keep(key: string[], text: string | null): void {
  if (text === null) sessionStorage.removeItem(JSON.stringify(key));
  else sessionStorage.setItem(JSON.stringify(key), text);
}

/** Is like `useState`. The key must not change while the component is shown. */
export function useKept(key: string[]): [string | null, (text: string | null) => void] {
  const [text, setText] = useState(() => recall(key));
  function change(next: string | null): void {
    setText(next);
    keep(key, next);
  }
  return [text, change];
}
