// The conformance suite's driver of the TypeScript SDK. frame.go describes the frames.
import { createInterface } from "node:readline";
import { AetherError } from "@aether-gateway/sdk";
import type { Command, Result } from "./frame.js";
import { emit, parse } from "./frame.js";
import { Peer } from "./peer.js";

const peers: Map<string, Peer> = new Map();

async function run(command: Command): Promise<void> {
  const peer: Peer = peers.get(command.client) ?? new Peer(command.client);
  peers.set(command.client, peer);
  let result: Result | undefined;
  try {
    result = (await peer.execute(command)) as Result | undefined;
  } catch (error) {
    result = error instanceof AetherError ? { code: error.code, reason: error.message } : { code: "untyped", reason: String(error) };
  }
  emit({ ...result, id: command.id });
}

for await (const line of createInterface({ input: process.stdin })) void run(parse(line));
process.exit(0);
