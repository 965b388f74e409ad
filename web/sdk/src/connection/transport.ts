import type { ContextKey, ContextValues, Interceptor, Transport } from "@connectrpc/connect";
import { createContextKey, createContextValues } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";

/** Gets the size of each piece of a response, before the message that contains it is complete. */
type ByteListener = (bytes: number) => void;

const listenerKey: ContextKey<ByteListener> = createContextKey<ByteListener>((): void => undefined);

/** Returns the context of a call whose bytes {@link webTransport} reports. */
export function onBytes(listener: ByteListener): ContextValues {
  return createContextValues().set(listenerKey, listener);
}

/** Returns the default transport. While `leaving` is true, its unary calls outlive the page. */
export function webTransport(url: string, leaving: () => boolean): Transport {
  // Fetch gets a call's headers, but not its context.
  const listeners = new WeakMap<object, ByteListener>();
  const register: Interceptor = (next) => (request) => {
    listeners.set(request.header, request.contextValues.get(listenerKey));
    return next(request);
  };
  return createGrpcWebTransport({
    baseUrl: url,
    interceptors: [register],
    fetch: async (input, init): Promise<Response> => {
      const unary: boolean = String(input).endsWith("/Send");
      // No cookies: the token is all that counts.
      let response: Response = await globalThis.fetch(input, { ...init, credentials: "omit", keepalive: unary && leaving() });
      if (!unary && response.body && init?.signal) {
        // After a garbage collection, Node 20 no longer passes an abort on to the body. The stream would keep the identity.
        response = new Response(response.body.pipeThrough(new TransformStream(), { signal: init.signal }), response);
      }
      const listener: ByteListener | undefined = init?.headers && listeners.get(init.headers);
      if (listener && response.body) observe(response.body, listener);
      return response;
    },
  });
}

/** Reports the reads of a body. It wraps the reader, which spares each call a second stream. */
function observe(body: ReadableStream<Uint8Array>, listener: ByteListener): void {
  const reader: ReadableStreamDefaultReader<Uint8Array> = body.getReader();
  const read = reader.read.bind(reader);
  reader.read = async (): ReturnType<typeof read> => {
    const result = await read();
    if (result.value) listener(result.value.length);
    return result;
  };
  Object.assign(body, { getReader: (): typeof reader => reader });
}
