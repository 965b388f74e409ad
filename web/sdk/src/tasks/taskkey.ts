// Chooses the idempotency key of a task.
import type { Undo, WorkRun } from "../base/work.js";
import { currentWork } from "../base/work.js";
import { digest } from "../journal/digests.js";

/** The fields of a request that its key depends on. */
interface Request {
  idempotencyKey: string;
  taskType: string;
  targetAgentId?: string;
  targetImplementation?: string;
  workspace: string;
  viewer: string;
  notify: boolean;
  watchers: string[];
  metadata: Record<string, string>;
  launchParamOverrides: Record<string, string>;
  payload: Uint8Array;
  startAtMs: bigint;
}

/** Returns the run of an unsettled message whose key is a part of a task's key. */
export type RunOfMessage = (key: string) => WorkRun | undefined;

/** Returns the key of a task that derives from the work in hand, or undefined for any other. Call `undo` if the request fails. */
export function keyOfWork(request: Request, runOfMessageIn: RunOfMessage): { key: string; undo: Undo } | undefined {
  const { idempotencyKey: key } = request;
  const current: WorkRun | undefined = currentWork();
  if (key) {
    // The gateway takes another payload for that of a later run, so only the SDK can notice that one run uses the key twice.
    const run: WorkRun | undefined = current?.isIn(key) ? current : runOfMessageIn(key);
    return run && { key, undo: run.bind(key, `${contentOf(request)} ${request.startAtMs}`) };
  }
  if (current?.storedMs === undefined) return undefined;
  const [name, undo] = current.number(contentOf(request));
  return { key: digest(name), undo };
}

/**
 * Returns a digest of what a task does, which omits its start time. A deploy must not change the automatic key of a message that
 * waits for its redelivery, so the form is fixed, and the same in all SDKs.
 */
function contentOf(r: Request): string {
  const entries = (kind: string, map: Record<string, string>): string[] => Object.entries(map).map(([name, value]): string => digest(kind, name, String(value)));
  const members: Set<string> = new Set([...r.watchers.map((name: string): string => digest("watcher", name)), ...entries("metadata", r.metadata), ...entries("parameter", r.launchParamOverrides)]);
  const texts: string[] = [r.taskType, r.targetAgentId ?? "", r.targetImplementation ?? "", r.workspace, r.viewer, `${r.notify}`].map(String);
  return digest(...texts, ...[...members].sort(), r.payload);
}
