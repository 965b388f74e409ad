// Posts the requests of a session. Node's fetch needs several times the CPU time of the HTTP client below it, undici's global
// dispatcher. So a request goes straight to that dispatcher if fetch would only pass it on. Either way, it uses the connections,
// the proxy and the TLS settings that the program has given to fetch.

/** A request. Its path follows the base URL. */
export interface Post {
  path: string;
  headers: Record<string, string>;
  body: Uint8Array<ArrayBuffer>;
  /** {@link Http.post} leaves its listener on the signal, so each such request needs its own. */
  signal: AbortSignal;
  /** The request outlives the page. */
  keepalive?: boolean;
}

/** Gets the head of a response. It throws to end the request. */
export interface Head {
  begin(status: number, headers: () => Headers): void;
}

/** A Buffer of Node. */
interface Bytes {
  toString(encoding: string): string;
}

/** Version 1 of undici's interface, which its later versions also offer under {@link dispatcherKey}. */
interface Dispatcher {
  dispatch(
    request: { origin: string; path: string; method: string; headers: Record<string, string>; body: Uint8Array },
    handler: {
      onConnect(abort: (reason: unknown) => void): void;
      onHeaders(status: number, namesAndValues: Bytes[]): boolean;
      onData(piece: Uint8Array): boolean;
      onComplete(): void;
      onError(error: unknown): void;
    },
  ): unknown;
}

const dispatcherKey: unique symbol = Symbol.for("undici.globalDispatcher.1");
const fetchAtLoad: unknown = globalThis.fetch;

/** The requests to one base URL. */
export class Http {
  /** The base URL, once a request has reached it through undici's fetch unchanged. */
  #direct: URL | undefined;

  constructor(private readonly base: string) {}

  /** Makes a request with fetch, and yields the pieces of the response's body. */
  async *stream({ path, signal, ...request }: Post, head: Head): AsyncGenerator<Uint8Array> {
    // No cookies: the token is all that counts.
    const init: RequestInit = { ...request, signal, method: "POST", credentials: "omit", redirect: "error" };
    // Only undici reads this option. A wrapper of fetch that copies the options omits it, because it is not enumerable.
    let reachedUndici: boolean = false;
    Object.defineProperty(init, "dispatcher", {
      configurable: true,
      get: (): undefined => {
        reachedUndici = true;
      },
      set: (value: unknown): unknown => Object.defineProperty(init, "dispatcher", { value, enumerable: true, writable: true }),
    });
    const options: string = JSON.stringify({ ...init, body: null });
    const response: Response = await globalThis.fetch(this.base + path, init);
    const isUnchanged: boolean = JSON.stringify({ ...init, body: null }) === options;
    if (reachedUndici && isUnchanged && response.url === new URL(this.base + path).href) this.#direct = new URL(this.base);

    const reader: ReadableStreamDefaultReader<Uint8Array> | undefined = response.body?.getReader();
    // After a garbage collection, Node 20 no longer passes an abort on to the body. The stream would keep the identity.
    const cancel = (): void => void reader?.cancel().catch((): void => undefined);
    signal.addEventListener("abort", cancel);
    try {
      head.begin(response.status, (): Headers => response.headers);
      while (reader && !signal.aborted) {
        const { value } = await reader.read();
        if (!value) break;
        yield value;
      }
      signal.throwIfAborted();
    } finally {
      signal.removeEventListener("abort", cancel);
      cancel();
    }
  }

  /** Makes a request, and resolves at the end of its response. `read` gets the pieces of the body, and throws to end the request. */
  async post(post: Post, head: Head, read: (piece: Uint8Array) => void): Promise<void> {
    const dispatcher: Dispatcher | undefined = (globalThis as { [dispatcherKey]?: Dispatcher })[dispatcherKey];
    if (this.#direct && dispatcher && globalThis.fetch === fetchAtLoad) return dispatch(dispatcher, this.#direct, post, head, read);
    for await (const piece of this.stream(post, head)) read(piece);
  }
}

/** The dispatcher ends a request whose handler throws, and passes the error to `onError`. */
function dispatch(dispatcher: Dispatcher, base: URL, { path, headers, body, signal }: Post, head: Head, read: (piece: Uint8Array) => void): Promise<void> {
  return new Promise((resolve: () => void, reject: (error: unknown) => void): void => {
    signal.throwIfAborted();
    let abort: ((reason: unknown) => void) | undefined;
    signal.addEventListener("abort", (): void => {
      reject(signal.reason);
      abort?.(signal.reason);
    });
    // Firewalls reject a request without a user agent. This is that of fetch.
    const request = { origin: base.origin, path: base.pathname + path, method: "POST", headers: { ...headers, "user-agent": "node" }, body };
    dispatcher.dispatch(request, {
      onConnect(own: (reason: unknown) => void): void {
        abort = own;
        if (signal.aborted) own(signal.reason);
      },
      onHeaders(status: number, namesAndValues: Bytes[]): boolean {
        if (status >= 200) head.begin(status, (): Headers => headersOf(namesAndValues));
        return true;
      },
      onData(piece: Uint8Array): boolean {
        read(piece);
        return true;
      },
      onComplete: (): void => resolve(),
      onError: reject,
    });
  });
}

function headersOf(namesAndValues: Bytes[]): Headers {
  const headers: Headers = new Headers();
  const texts: string[] = namesAndValues.map((bytes: Bytes): string => bytes.toString("latin1"));
  for (let i: number = 0; i < texts.length; i += 2) headers.append(texts[i] as string, texts[i + 1] ?? "");
  return headers;
}
