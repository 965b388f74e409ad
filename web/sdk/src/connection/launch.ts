import type { AgentIdentity, ConnectOptions } from "../options.js";
import { invalid } from "../options.js";

type Variables = Readonly<Record<string, string | undefined>>;
type LaunchedIdentity = Pick<ConnectOptions, "worker"> & { agent?: AgentIdentity };

/** The default addresses of a local gateway. */
const local = { grpc: "127.0.0.1:50051", http: "http://127.0.0.1:8080" };

/**
 * Returns the options for `connect` that an orchestrator put into a worker's environment, usually `process.env`.
 *
 * - AETHER_URL is the gateway's HTTP URL, or a comma-separated list. It is required unless the gateway has the default
 *   local addresses, because AETHER_ADDR names the gRPC port.
 * - AETHER_TASK_TOKEN, or else AETHER_TOKEN, is the credential.
 * - AETHER_WORKSPACE, AETHER_IMPLEMENTATION and AETHER_SPECIFIER name an agent. Without a specifier they name a pool
 *   worker. If AETHER_IDENTITY is a `tu` address, they name that unique task. They default to the parts of AETHER_IDENTITY.
 */
export function launchOptions(env: Variables): Required<Pick<ConnectOptions, "url">> & Pick<ConnectOptions, "token"> & LaunchedIdentity {
  return { url: urlsIn(env), token: tokenIn(env), ...identityIn(env) };
}

function required(env: Variables, name: string, fallback?: string): string {
  const value: string | undefined = env[name] || fallback;
  if (!value) throw invalid(`${name} is not set`);
  return value;
}

function urlsIn(env: Variables): string[] {
  return required(env, "AETHER_URL", (env["AETHER_ADDR"] || local.grpc) === local.grpc ? local.http : undefined).split(",");
}

function tokenIn(env: Variables): string {
  return env["AETHER_TASK_TOKEN"] || required(env, "AETHER_TOKEN");
}

function identityIn(env: Variables): LaunchedIdentity {
  const [kind, workspace, implementation, own]: (string | undefined)[] = env["AETHER_IDENTITY"]?.split("::") ?? [];
  const pool = { workspace: required(env, "AETHER_WORKSPACE", workspace), implementation: required(env, "AETHER_IMPLEMENTATION", implementation) };
  const specifier: string | undefined = env["AETHER_SPECIFIER"] ?? (kind === "ta" ? undefined : own);
  if (!specifier) return { worker: pool };
  return kind === "tu" ? { worker: { ...pool, specifier } } : { agent: { ...pool, specifier } };
}

/**
 * Completes the options of a Node program from its environment. It changes nothing if they have a URL, so the environment's
 * credential goes only to the environment's gateway. @internal
 */
export function withEnvironment(o: ConnectOptions): ConnectOptions {
  const { process } = globalThis as { process?: { env: Variables; versions?: { node?: string } } };
  if (o.url !== undefined || !process?.versions?.node) return o;
  const { env } = process;
  const hasCredential: boolean = (o.token ?? o.tokenProvider) !== undefined;
  const isLaunched: boolean = (o.user ?? o.agent ?? o.worker ?? o.service) === undefined && Boolean(env["AETHER_IDENTITY"]);
  return { ...o, url: urlsIn(env), ...(!hasCredential && { token: tokenIn(env) }), ...(isLaunched && identityIn(env)) };
}

/** Returns the {@link launchOptions} of this process. @internal */
export function processOptions(): ReturnType<typeof launchOptions> {
  const { process } = globalThis as { process?: { env?: Record<string, string | undefined> } };
  if (!process?.env?.["AETHER_IDENTITY"]) throw invalid("connect needs options, unless the program is started with `gateway run`");
  return launchOptions(process.env);
}
