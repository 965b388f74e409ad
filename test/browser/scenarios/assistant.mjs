// The tutorial's application. test/infra/oidc runs this scenario.

import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Assistant } from '../harness/assistant.mjs';
import { usableEverywhere } from '../harness/looks.mjs';
import { gateway, signInAs } from '../harness/provider.mjs';
import { becomes, eventually, patience, scenario } from '../harness/scenario.mjs';

const request = 'Mail the team a summary of May';
const pdf = { name: 'report.pdf', mimeType: 'application/pdf', buffer: Buffer.concat([Buffer.from('%PDF-1.7\n'), randomBytes(5 << 20)], 5 << 20) };

const shows = (c, outline) => becomes(() => c.outline(), [request, pdf.name, ...outline]);

async function play(app, { context, page, watch }) {
  const c = await signInAs(page, watch, 'alice');
  await c.agent('planner').click();
  await c.attach(pdf);
  await c.type(request);
  await page.keyboard.press('Enter');
  await shows(c, ['I will']);
  app.proceed();
  const researched = ['I will use researcher.', 'Tool researcher done'];
  await shows(c, researched);
  await page.reload();
  await shows(c, researched);

  // The planner dies during a model call, and again at its question.
  await eventually('the second model call', () => app.stalled);
  app.kill('planner');
  const asked = (state) => [...researched, 'I will use send_mail.', `Tool send_mail ${state}`, 'Run the tool send_mail?'];
  await shows(c, asked('waiting'));
  app.kill('planner');
  await usableEverywhere(page, 'assistant');
  await c.button('approve').click();
  const whole = [...asked('done'), 'approve', `I have read report.pdf (${pdf.buffer.length} bytes). Sales rose by 12% in May. The mail was sent.`];
  await shows(c, whole);
  await page.locator('[data-testid=call][data-status=completed]').waitFor();

  const profile = await context.browser().newContext({ reducedMotion: 'reduce' });
  watch.follow(profile);
  const later = await signInAs(await profile.newPage(), watch, 'alice');
  await later.turnTo(request);
  await shows(later, whole);
  assert.ok((await later.download(pdf.name)).equals(pdf.buffer), 'the download differs');
  await profile.close();
}

scenario('the assistant survives a reload and two crashes, and repeats no model call', { gateways: [gateway], test: { timeout: 10 * patience } }, async (browser) => {
  const app = new Assistant();
  try {
    await app.start();
    await play(app, browser);
  } finally {
    await app.stop();
    for (const [name, lines] of Object.entries(app.output)) for (const line of lines) browser.watch.note(`${name}: ${line}`);
  }
  assert.deepEqual(app.modelCalls.map((r) => r.call?.name ?? 'answer'), ['researcher', 'search', 'answer', 'send_mail', 'answer']);
  assert.equal(app.output.planner.filter((line) => line.includes('mail: ')).length, 1);
});
