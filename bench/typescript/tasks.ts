// A creator or a worker of empty tasks: tasks.ts ROLE POOL TASKS AT_ONCE. python/tasks.py is its twin, and describes the roles.
import { connect } from "@aether-gateway/sdk";

const [role, pool = "", ...sizes] = process.argv.slice(2);
const [tasks = 0, atOnce = 0] = sizes.map(Number);
const { BENCH_URL: url = "", BENCH_TOKEN: token = "", BENCH_AGENT: agent = "" } = process.env;
const [workspace = "", implementation = ""] = agent.split("/");

async function runCreator(): Promise<void> {
  const session = await connect({ url, token, agent: { workspace, implementation, specifier: pool } });
  const createShare = async (): Promise<void> => {
    for (let created: number = 0; created < tasks / atOnce; created++) await session.createTask({ pool, type: "empty" });
  };
  process.on("SIGUSR2", (): void => void Promise.all(Array.from({ length: atOnce }, createShare)));
}

async function runWorker(): Promise<void> {
  const session = await connect({ url, token, worker: { workspace, implementation: pool } });
  let handled: number = 0;
  session.serveTasks((): void => {
    handled++;
    if (handled % tasks === 0) console.log("handled");
  });
}

await (role === "creator" ? runCreator() : runWorker());
console.log("running");
