// Two gateways of one deployment.

import assert from 'node:assert/strict';
import { a, b, leave, says } from '../harness/control.mjs';
import { eventually, scenario } from '../harness/scenario.mjs';
import { Visit, numbered } from '../harness/visit.mjs';

scenario('a stream at one gateway, sends at the other', { gateways: [a, b] }, async ({ context, page, name }) => {
  const [here, there] = [await a.origin(), await b.origin()];
  let sends = 0;
  await context.route('**/aether.v1.AetherBrowser/Send', (route) => {
    sends++;
    return route.continue({ url: route.request().url().replace(here, there) });
  });
  await b.enter(`ag::${name}::echo::1`, 'echo');
  const visit = await Visit.open(page, { user: name, workspaces: name, gateways: [a] });
  await visit.connect();
  await visit.stored(`ag::${name}::echo::1`, ...numbered(1, 5));
  assert.deepEqual(await visit.texts(5), numbered(1, 5));
  assert.ok(sends >= 5, `${sends} calls went to the other gateway`);
  const refused = await visit.send(`ag::${name}-elsewhere::echo::1`, 'psst');
  assert.equal(refused.code, 'ERR_PERMISSION_DENIED');
});

scenario('the gateway dies and the page goes on at another', { gateways: [a, b] }, async ({ page, name }) => {
  const agent = await b.enter(`ag::${name}::agent::1`);
  const visit = await Visit.open(page, { user: name, workspaces: name, gateways: [a, b] });
  await visit.connect();
  await says(agent, visit.address, numbered(1, 10));
  await visit.texts(10);
  await a.kill();
  try {
    await says(agent, visit.address, numbered(11, 20));
    assert.deepEqual(await visit.texts(20), numbered(1, 20));
    await visit.stored(agent, 'from the other gateway');
  } finally {
    await a.start();
  }
  await leave(agent);
  await eventually('the page stays', async () => (await visit.state()) === 'connected');
});
