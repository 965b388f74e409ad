import type { AgentIdentity, ConnectOptions } from "../options.js";
import { invalid } from "../options.js";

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
export function launchOptions(env: Readonly<Record<string, string | undefined>>): Pick<ConnectOptions, "url" | "token" | "worker"> & { agent?: AgentIdentity } {
  const required = (name: string, fallback?: string): string => {
    const value: string | undefined = env[name] || fallback;
    if (!value) throw invalid(`${name} is not set`);
    return value;
  };
  const urls: string = required("AETHER_URL", (env["AETHER_ADDR"] || local.grpc) === local.grpc ? local.http : undefined);
  const access = { url: urls.split(","), token: env["AETHER_TASK_TOKEN"] || required("AETHER_TOKEN") };
  const [kind, workspace, implementation, own]: (string | undefined)[] = env["AETHER_IDENTITY"]?.split("::") ?? [];
  const pool = { workspace: required("AETHER_WORKSPACE", workspace), implementation: required("AETHER_IMPLEMENTATION", implementation) };
  const specifier: string | undefined = env["AETHER_SPECIFIER"] ?? (kind === "ta" ? undefined : own);
  if (!specifier) return { ...access, worker: pool };
  return kind === "tu" ? { ...access, worker: { ...pool, specifier } } : { ...access, agent: { ...pool, specifier } };
}

/** Returns the {@link launchOptions} of this process. @internal */
export function processOptions(): ReturnType<typeof launchOptions> {
  const { process } = globalThis as { process?: { env?: Record<string, string | undefined> } };
  if (!process?.env?.["AETHER_IDENTITY"]) throw invalid("connect needs options, unless the program is started with `gateway run`");
  return launchOptions(process.env);
}
