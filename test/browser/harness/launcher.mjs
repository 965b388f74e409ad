// A launcher whose command fails as a Python program does.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { operated, token } from './control.mjs';

export const cause = "ModuleNotFoundError: No module named 'pydantic_ai'";
const trace = `Traceback (most recent call last):
  File "/srv/assistant/agents/researcher.py", line 3, in <module>
    from pydantic_ai import Agent, RunContext
${cause}`;

/** Runs a launcher whose command cannot start, until body ends. */
export async function withBrokenResearcher(workspace, body) {
  const { program, grpc } = await operated.describe();
  const env = { PATH: process.env.PATH, AETHER_TOKEN: await token({ kind: 'orchestrator', impl: 'researcher', spec: '*', workspaces: [workspace] }) };
  const args = ['run', '--addr', grpc, '--as', `tb::${workspace}::researcher`, '--', 'sh', '-c', 'echo "$0" >&2; exit 1', trace];
  const launcher = spawn(program, args, { env, stdio: 'ignore' });
  const exited = once(launcher, 'exit');
  try {
    await Promise.race([body(), exited.then(([code]) => assert.fail(`the launcher exited with ${code}`))]);
  } finally {
    launcher.kill();
    await exited;
  }
}
