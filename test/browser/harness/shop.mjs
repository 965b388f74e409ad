// The processes of the shop in examples/assistant.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { alone, token } from './control.mjs';
import { eventually } from './scenario.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));

export class Shop {
  /** The lines that the processes have printed. */
  output = [];
  /** The origin of the payment provider. */
  provider;
  #children = [];

  async start() {
    this.#spawn({}, 'mock_model.py', '--port', '0', '--delay', '0');
    this.#spawn({}, 'mock_provider.py', '--port', '0');
    const printed = (pattern) => eventually(`${pattern}`, () => this.output.find((line) => pattern.test(line)));
    const model = await printed(/^http.*v1$/);
    this.provider = await printed(/^http.*:\d+$/);
    const env = { AETHER_ADDR: (await alone.describe()).grpc, OPENAI_BASE_URL: model, OPENAI_API_KEY: 'none', MODEL: 'mock-shop', LANGSMITH_TRACING: 'false' };
    for (const impl of ['shop', 'cashier']) {
      const credential = await token({ kind: 'agent', workspaces: ['demo'], impl, spec: '*' });
      this.#spawn({ ...env, PROVIDER_URL: this.provider, AETHER_TOKEN: credential, AETHER_IDENTITY: `ag::demo::${impl}::1` }, `${impl}.py`);
    }
  }

  get refunds() {
    return this.output.filter((line) => line.startsWith('refund: '));
  }

  async stop() {
    await Promise.all(this.#children.map((child) => child.kill('SIGKILL') && once(child, 'close')));
  }

  #spawn(variables, ...args) {
    const env = { ...process.env, PYTHONPATH: path.join(root, 'sdk/python/src'), PYTHONDONTWRITEBYTECODE: '', ...variables };
    const child = spawn(process.env.PYTHON, args, { cwd: path.join(root, 'examples/assistant'), env });
    this.#children.push(child);
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on('line', (line) => this.output.push(line));
  }
}
