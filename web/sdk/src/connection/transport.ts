// Makes the two calls of a session, over gRPC-Web or over the program's own transport.
import type { MessageInitShape } from "@bufbuild/protobuf";
import { create, toBinary } from "@bufbuild/protobuf";
import type { Client, Transport } from "@connectrpc/connect";
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { encodeEnvelope } from "@connectrpc/connect/protocol";
import type { BrowserReply } from "../gen/aether/v1/browser_pb.js";
import { AetherBrowser, BrowserReplySchema, BrowserSendSchema, BrowserSubscribeSchema } from "../gen/aether/v1/browser_pb.js";
import type { DownstreamMessage } from "../gen/aether/v1/gateway_pb.js";
import { DownstreamMessageSchema } from "../gen/aether/v1/gateway_pb.js";
import type { Post } from "./http.js";
import { Http } from "./http.js";
import { WebResponse } from "./webresponse.js";

/** What a call has beside its message. */
export interface CallContext {
  token: string;
  signal: AbortSignal;
  /** Gets the size of each piece of the response, before the message that contains it is complete. */
  received(bytes: number): void;
}

/** The service AetherBrowser of one gateway. */
export interface Gateway {
  subscribe(request: MessageInitShape<typeof BrowserSubscribeSchema>, context: CallContext): AsyncIterable<DownstreamMessage>;
  send(request: MessageInitShape<typeof BrowserSendSchema>, context: CallContext): Promise<BrowserReply>;
}

/** Calls a gateway over the option `transport`, which reports no pieces. */
export function gatewayOver(transport: Transport): Gateway {
  const client: Client<typeof AetherBrowser> = createClient(AetherBrowser, transport);
  return {
    subscribe: (request, { token, signal }) => client.subscribe(request, { signal, headers: { authorization: bearer(token) } }),
    send: (request, { token, signal }) => client.send(request, { signal, headers: { authorization: bearer(token) } }),
  };
}

/**
 * Calls a gateway over gRPC-Web. While `leaving` is true, a call of Send outlives the page. Connect's own transport is not used,
 * because its streams and abort signals cost Node several times the CPU time of a request.
 */
export function gatewayAt(url: string, leaving: () => boolean): Gateway {
  const http: Http = new Http(url.replace(/\/?$/, `/${AetherBrowser.typeName}/`));
  return {
    async *subscribe(request, context) {
      const response: WebResponse<typeof DownstreamMessageSchema> = new WebResponse(DownstreamMessageSchema, context.received);
      const message: Uint8Array = toBinary(BrowserSubscribeSchema, create(BrowserSubscribeSchema, request));
      for await (const piece of http.stream(postOf("Subscribe", message, context), response)) yield* response.read(piece);
      response.end();
    },
    async send(request, context) {
      const response: WebResponse<typeof BrowserReplySchema> = new WebResponse(BrowserReplySchema, context.received);
      const message: Uint8Array = toBinary(BrowserSendSchema, create(BrowserSendSchema, request));
      const replies: BrowserReply[] = [];
      await http.post({ ...postOf("Send", message, context), keepalive: leaving() }, response, (piece: Uint8Array): void => {
        for (const reply of response.read(piece)) replies.push(reply);
      });
      response.end();
      if (!replies[0] || replies.length > 1) throw new ConnectError(`the response has ${replies.length} messages`, Code.Unimplemented);
      return replies[0];
    },
  };
}

function postOf(method: string, message: Uint8Array, { token, signal }: CallContext): Post {
  const headers: Record<string, string> = { authorization: bearer(token), "content-type": "application/grpc-web+proto", "x-grpc-web": "1" };
  return { path: method, headers, body: encodeEnvelope(0, message), signal };
}

/** A token that was read from a file may end with a line break. */
function bearer(token: string): string {
  return `Bearer ${token}`.trim();
}
