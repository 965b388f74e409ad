// The processes of the tutorial's application: the mock model, and a launcher for each agent.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { eventually } from './scenario.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { PYTHON: python, GATEWAY: program, AETHER_DATA_DIR: dataDir } = process.env;
const pidFile = (agent) => path.join(dataDir, `${agent}.pid`);

/**
 * A proxy before the model makes two moments last. It pauses the first response after "I will " until `proceed`, and it
 * never passes on the planner's first request after the research.
 */
export class Assistant {
  /** The lines that each process has printed. */
  output = {};
  /** The planner waits for the request that the proxy holds. */
  stalled = false;
  proceed;
  #paused = new Promise((resolve) => { this.proceed = resolve; });
  #children = [];
  #proxy = createServer((request, response) => this.#relay(request, response).catch(() => response.destroy()));

  async start() {
    await once(this.#proxy.listen(0, '127.0.0.1'), 'listening');
    await Promise.all([
      this.#spawn('model', /^http/, python, 'mock_model.py', '--port', '0', '--delay', '0'),
      ...['planner', 'researcher'].map((agent) => this.#spawn(
        agent, /^running /, program, 'run', '--as', `tb::demo::${agent}`, '--', 'sh', '-c', 'echo $$ >"$0"; exec "$@"', pidFile(agent), python, `${agent}.py`,
      )),
    ]);
  }

  /** The model's finished responses. */
  get modelCalls() {
    return this.output.model.filter((line) => line.startsWith('{')).map((line) => JSON.parse(line));
  }

  kill(agent) {
    process.kill(Number.parseInt(readFileSync(pidFile(agent), 'utf8'), 10), 'SIGKILL');
  }

  async stop() {
    this.#proxy.close().closeAllConnections();
    await Promise.all(this.#children.map((child) => child.kill() && once(child, 'close')));
  }

  async #spawn(name, ready, command, ...args) {
    const env = {
      ...process.env, PYTHONPATH: path.join(root, 'sdk/python/src'), PYTHONDONTWRITEBYTECODE: '', LANGSMITH_TRACING: 'false',
      OPENAI_BASE_URL: `http://127.0.0.1:${this.#proxy.address().port}/v1`, OPENAI_API_KEY: 'none', MODEL: 'mock',
    };
    const child = spawn(command, args, { cwd: path.join(root, 'examples/python'), env });
    this.#children.push(child);
    const lines = [];
    this.output[name] = lines;
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on('line', (line) => lines.push(line));
    await eventually(`the start of the ${name}`, () => lines.some((line) => ready.test(line)));
  }

  async #relay(request, response) {
    const body = await text(request);
    if (!this.stalled && body.includes('send_mail') && body.includes('Sales rose')) {
      this.stalled = true;
      return;
    }
    const reply = await fetch(new URL(request.url, this.output.model[0]), { method: 'POST', body });
    response.writeHead(reply.status, { 'content-type': 'text/event-stream' });
    for (const event of (await reply.text()).split(/(?<=\n\n)/)) {
      response.write(event);
      if (event.includes('"will "')) await this.#paused;
    }
    response.end();
  }
}
