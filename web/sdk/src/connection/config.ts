import type { ConfigSnapshot } from "../gen/aether/v1/connection_pb.js";

/** The configuration that an agent or a worker receives when it connects. */
export interface Config {
  /** The keys of its implementation in its workspace. */
  workspaceKeys: Readonly<Record<string, Uint8Array>>;
  /** The keys of its implementation in all workspaces. */
  globalKeys: Readonly<Record<string, Uint8Array>>;
  /** The task that it was launched for; `lp.NAME` is a launch parameter. */
  task: Readonly<Record<string, string>>;
  /** Some keys did not fit; read them with `session.keys`. */
  truncated: boolean;
}

export function configOf(snapshot: ConfigSnapshot): Config {
  return { workspaceKeys: snapshot.workspaceExclusiveKv, globalKeys: snapshot.globalExclusiveKv, task: snapshot.taskContext, truncated: snapshot.truncated };
}
