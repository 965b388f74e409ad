// The pages' part of TestNoBroadcastIsMissedInADeploy.

import assert from 'node:assert/strict';
import { a, b } from '../harness/control.mjs';
import { patience, scenario } from '../harness/scenario.mjs';
import { Visit, numbered } from '../harness/visit.mjs';

/** Waits for further broadcasts, and checks all that the page has received. */
async function goesOn(visit) {
  const texts = await visit.texts((await visit.kept()).length + 10);
  assert.deepEqual(texts, numbered(Number(texts[0]), Number(texts.at(-1)), ''));
  const { gaps, repeats } = await visit.told();
  assert.deepEqual({ gaps, repeats }, { gaps: [], repeats: undefined });
}

async function reload(visit) {
  await visit.page.reload();
  await visit.connect();
  await goesOn(visit);
}

const options = { gateways: [a, b], test: { timeout: 10 * patience } };

scenario('five pages get every broadcast through restarts, a kill and reloads', options, async ({ context }) => {
  const visits = [];
  for (const [i, user] of numbered(1, 5, 'page').entries()) {
    const gateways = i % 2 ? [a, b] : [b, a];
    const visit = await Visit.open(await context.newPage(), { user, workspaces: 'news', gateways, recover: true });
    visits.push(await visit.connect());
  }
  await Promise.all(visits.map(goesOn));
  const toReload = [...visits];
  for (const [gateway, end] of [[a, 'stop'], [b, 'stop'], [a, 'kill']]) {
    await gateway[end]();
    await gateway.start();
    await Promise.all(visits.map(goesOn));
    await Promise.all(toReload.splice(0, 2).map(reload));
  }
});
