import { load } from "../base/context.js";

/** The part of `node:fs` that this file uses. */
interface FileSystem {
  constants: { O_WRONLY: number; O_APPEND: number };
  writeFileSync(path: string, text: string, options: { flag: number }): void;
}

/**
 * Tells the launcher that has issued a task token which process uses it. The launcher stops that process before the rest of
 * the replica, so that a handler's subprocess can finish.
 */
export async function announceProcess(token: string | undefined): Promise<void> {
  const { process } = globalThis as { process?: { pid: number; env?: Record<string, string | undefined> } };
  try {
    const file: string | undefined = process?.env?.["AETHER_PID_FILE"];
    if (!file || !token || token !== process?.env?.["AETHER_TASK_TOKEN"]) return;
    const { constants, writeFileSync } = (await load<FileSystem>("node:fs")) as FileSystem;
    writeFileSync(file, `${process.pid}\n`, { flag: constants.O_WRONLY | constants.O_APPEND });
  } catch {
    // A container lacks the file.
  }
}
