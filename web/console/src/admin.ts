import { Code, ConnectError, createClient, type Client, type Interceptor } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { AetherError } from "@aether-gateway/sdk";
import { Admin } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import { baseUrl } from "./base.ts";

export type Operator = Client<typeof Admin>;

/** The operators' service of the gateway that served the page, with a token's rights. */
export function operator(token: string): Operator {
  const bearer: Interceptor = (next) => (request) => {
    request.header.set("authorization", `Bearer ${token}`);
    return next(request);
  };
  return createClient(Admin, createGrpcWebTransport({ baseUrl, interceptors: [bearer] }));
}

/** A failure as people read it. */
export function reasonOf(e: unknown): string {
  if (e instanceof AetherError) return e.message;
  const c = ConnectError.from(e);
  switch (c.code) {
    case Code.Unauthenticated:
      return `The credential was rejected: ${c.rawMessage}`;
    case Code.PermissionDenied:
      return `Permission denied: ${c.rawMessage}`;
    case Code.Unavailable:
    case Code.Unknown:
    case Code.Internal:
      return `The gateway does not respond: ${c.rawMessage}`;
    default:
      return c.rawMessage;
  }
}

/** Whether a failure means that the credential is no good, so that trying again is of no use. */
export function refused(e: unknown): boolean {
  const { code } = ConnectError.from(e);
  return code === Code.Unauthenticated || code === Code.PermissionDenied;
}

/** Whether a failure will be the same again. */
export function final(e: unknown): boolean {
  return refused(e) || [Code.InvalidArgument, Code.FailedPrecondition, Code.NotFound, Code.Unimplemented].includes(ConnectError.from(e).code);
}
