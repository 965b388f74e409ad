import type { StoredFile } from "@aether-gateway/sdk";
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { codeOf, explain } from "./failure.ts";
import { line, size } from "./format.ts";
import { Name, Trouble } from "./ui.tsx";

/** The gateway's limit for one request or reply. */
export const maxFiles: number = 32;

type Downloadable = Pick<StoredFile, "id" | "name" | "size" | "link">;

function Label({ file }: { file: File | Downloadable }): JSX.Element {
  return <><Name text={line(file.name) || "file"} /><span class="note">{size(file.size)}</span></>;
}

/** Shows the files of a message. A click downloads one, with a link that is made at that moment. */
export function StoredFiles({ files }: { files: readonly Downloadable[] }): JSX.Element | null {
  const [error, setError] = useState("");
  if (files.length === 0) return null;
  const download = (file: Downloadable): void => {
    setError("");
    file.link().then(
      (href) => Object.assign(document.createElement("a"), { href, download: file.name }).click(),
      (e: unknown) => setError(`The download failed. ${explain(codeOf(e))}`),
    );
  };
  return (
    <div class="files">
      {files.map((file) => <button key={file.id} type="button" class="file" title="Download" onClick={() => download(file)}><span aria-hidden="true">↓</span><Label file={file} /></button>)}
      <Trouble text={error} />
    </div>
  );
}

/** Names the files that a reload has taken from a message. */
export function FileNames({ names }: { names: readonly string[] }): JSX.Element | null {
  if (names.length === 0) return null;
  return <div class="files">{names.map((name, i) => <span key={`${i}${name}`} class="file"><Name text={line(name) || "file"} /></span>)}</div>;
}

/** Shows files that the gateway has not stored yet. */
export function DraftFiles({ files, remove }: { files: readonly File[]; remove?: (file: File) => void }): JSX.Element | null {
  if (files.length === 0) return null;
  return (
    <div class="files">
      {files.map((file, i) => (
        <span key={`${i}${file.name}`} class="file">
          <Label file={file} />
          {remove ? <button type="button" class="small quiet" aria-label={`Remove ${line(file.name)}`} onClick={() => remove(file)}>×</button> : null}
        </span>
      ))}
    </div>
  );
}

export function AttachButton({ add }: { add: (files: FileList | null) => void }): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const chosen = (from: HTMLInputElement): void => {
    add(from.files);
    from.value = ""; // the same file can be chosen again
  };
  return (
    <>
      <input ref={input} type="file" multiple hidden onChange={(e) => chosen(e.currentTarget)} />
      <button type="button" class="icon" aria-label="Attach files" title="Attach files" onClick={() => input.current?.click()}>
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M18 8v8a6 6 0 0 1-12 0V6a4 4 0 0 1 8 0v10a2 2 0 0 1-4 0V8" /></svg>
      </button>
    </>
  );
}
