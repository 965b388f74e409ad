import type { ChildProcess } from "node:child_process";
import { execFile, spawn } from "node:child_process";
import { createHmac, randomUUID } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer, connect as dial } from "node:net";
import type { AddressInfo, Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const run = promisify(execFile);

/** The repository. */
export const root = fileURLToPath(new URL("../../../../", import.meta.url));

/** Ends a long suite that hangs. A suite's timeout covers all of its tests together, which take minutes on a busy machine. */
export const hangGuardMs: number = 600_000;

let building: Promise<string> | undefined;

/** The gateway's program: that of GATEWAY, else built from this tree, once for each process. */
export function program(): Promise<string> {
  building ??= (async () => {
    const path = process.env["GATEWAY"];
    if (path) return path;
    const built = join(mkdtempSync(join(tmpdir(), "aether-sdk-")), "gateway");
    await run("go", ["build", "-trimpath", "-o", built, "./cmd/gateway"], { cwd: root, env: { ...process.env, CGO_ENABLED: "0" } });
    return built;
  })();
  return building;
}

/** A gateway in development mode, with a directory of its own. */
export class Gateway {
  private constructor(
    private readonly binary: string,
    readonly dir: string,
    private readonly settings: Record<string, string>,
  ) {}
  #process: ChildProcess | undefined;
  #http = "";

  static async start(settings: Record<string, string> = {}): Promise<Gateway> {
    const g = new Gateway(await program(), mkdtempSync(join(tmpdir(), "aether-sdk-")), settings);
    await g.start();
    return g;
  }

  get address(): string {
    return this.#http;
  }

  get url(): string {
    return `http://${this.#http}`;
  }

  /** Starts it on a free port. Clients that must outlast a restart connect through a {@link Network}. */
  async start(): Promise<void> {
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("AETHER_")));
    const args = ["dev", "--data-dir", this.dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"];
    const child = spawn(this.binary, args, { env: { ...env, ...this.settings }, stdio: ["ignore", "pipe", "pipe"] });
    this.#process = child;
    let said = "";
    child.stderr.on("data", (b: Buffer) => (said = (said + b.toString()).slice(-8192)));
    await new Promise<void>((resolve, reject) => {
      child.once("exit", (code) => reject(new Error(`the gateway ended with ${code}:\n${said}`)));
      child.stdout.on("data", (b: Buffer) => {
        const ready = /^ready grpc=\S+ http=(\S+)$/m.exec(b.toString());
        if (!ready) return;
        this.#http = ready[1] as string;
        resolve();
      });
    });
  }

  /** Ends it; with SIGKILL as a crash does. */
  async stop(signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    const child = this.#process;
    this.#process = undefined;
    if (!child || child.exitCode !== null) return;
    const gone = new Promise((resolve) => child.once("exit", resolve));
    child.kill(signal);
    await gone;
  }

  async close(): Promise<void> {
    await this.stop("SIGKILL");
    rmSync(this.dir, { recursive: true, force: true });
  }

  /** Runs a command of the gateway's program on its data. */
  async command(...args: string[]): Promise<string> {
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("AETHER_")));
    return (await run(this.binary, [...args, "--data-dir", this.dir, "--timeout", "60s"], { env })).stdout.trim();
  }

  /** A token of a user, of demo if nothing else is said. */
  user(name: string, o: { workspaces?: string[]; seconds?: number; age?: number } = {}): string {
    return this.token({ kind: "user", user: name, workspaces: o.workspaces ?? ["demo"] }, o.seconds, o.age);
  }

  /** A token of an agent of demo. */
  agent(implementation: string): string {
    return this.token({ kind: "agent", impl: implementation, spec: "1", workspaces: ["demo"] });
  }

  /** A token of a pool worker of demo or, with a specifier, of a unique task. */
  worker(implementation: string, specifier?: string): string {
    return this.token({ kind: "task", impl: implementation, spec: specifier, workspaces: ["demo"] });
  }

  /** A token for every specifier of an agent of demo, or of a service. */
  replicas(kind: "agent" | "service", implementation: string): string {
    return this.token({ kind, impl: implementation, spec: "*", workspaces: ["demo"] });
  }

  /** A token of the orchestrator local/1. */
  orchestrator(): string {
    return this.token({ kind: "orchestrator", impl: "local", spec: "1", workspaces: ["demo"] });
  }

  // As `gateway token create` makes them; that takes a process for each, and these tests need many.
  private token(claims: Record<string, unknown>, seconds = 3600, age = 0): string {
    const issued = Math.floor(Date.now() / 1000) - age;
    const part = (o: object) => Buffer.from(JSON.stringify(o)).toString("base64url");
    const common = { iss: "aether", aud: "aether", sub: "test", jti: randomUUID(), iat: issued, exp: issued + seconds };
    const signed = `${part({ alg: "HS256", typ: "JWT", kid: "aether-dev" })}.${part({ ...common, ...claims })}`;
    const key = readFileSync(join(this.dir, "aether-dev.hs256"), "latin1").replace(/\n$/, "");
    return `${signed}.${createHmac("sha256", key).update(signed).digest("base64url")}`;
  }
}

/** A network between a client and a gateway, which can be cut. */
export class Network {
  readonly #sockets = new Set<Socket>();
  readonly #server = createServer((client) => {
    if (this.#down) return client.destroy();
    const gateway = dial(Number(this.to.address.split(":")[1]), "127.0.0.1");
    for (const [a, b] of [
      [client, gateway],
      [gateway, client],
    ] as const) {
      this.#sockets.add(a);
      a.pipe(b);
      a.on("error", () => undefined);
      a.on("close", () => {
        this.#sockets.delete(a);
        b.destroy();
      });
    }
  });
  #down = false;

  private constructor(private readonly to: Gateway) {}

  static async to(gateway: Gateway): Promise<Network> {
    const n = new Network(gateway);
    await new Promise<void>((resolve) => n.#server.listen(0, "127.0.0.1", resolve));
    return n;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Breaks all connections, and refuses new ones until it is up again. */
  down(): void {
    this.#down = true;
    this.cut();
  }

  up(): void {
    this.#down = false;
  }

  /** Breaks all connections; new ones are fine. */
  cut(): void {
    this.#sockets.forEach((s) => s.destroy());
  }

  close(): void {
    this.#server.close();
    this.cut();
  }
}

/** Resolves when the condition holds; it is looked at again whenever `poke` is called. */
export class Condition {
  #waiting: { holds: () => boolean; resolve: () => void }[] = [];

  until(holds: () => boolean): Promise<void> {
    if (holds()) return Promise.resolve();
    return new Promise((resolve) => this.#waiting.push({ holds, resolve }));
  }

  poke(): void {
    this.#waiting = this.#waiting.filter((w) => {
      if (!w.holds()) return true;
      w.resolve();
      return false;
    });
  }
}
