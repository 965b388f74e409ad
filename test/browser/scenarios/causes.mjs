// A new operator finds the cause of each failure that causes_test.go has set up.

import assert from 'node:assert/strict';
import { Console } from '../harness/console.mjs';
import { operated, operatorToken } from '../harness/control.mjs';
import { cause, withBrokenResearcher } from '../harness/launcher.mjs';
import { usableEverywhere } from '../harness/looks.mjs';
import { scenario } from '../harness/scenario.mjs';

/** In the page: the parts of addresses that are spread over several lines. */
function brokenParts() {
  const broken = [];
  for (const address of document.querySelectorAll('.address')) {
    const walker = document.createTreeWalker(address, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      for (const { 0: part, index } of node.data.matchAll(/[^:]+/g)) {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + part.length);
        if (new Set([...range.getClientRects()].map((r) => r.top)).size > 1) broken.push(part);
      }
    }
  }
  return broken;
}

scenario('operator: each cause is at most three clicks from the first page', { gateways: [operated], context: { viewport: { width: 390, height: 800 } } }, async ({ page }) => {
  await withBrokenResearcher('shop', async () => {
    const c = await new Console(page, operated).open('');
    await c.signIn(await operatorToken());
    const link = (within, name) => c.get(within).getByRole('link', { name });
    const looksRight = async (name) => {
      assert.deepEqual(await page.evaluate(brokenParts), [], name);
      await usableEverywhere(page, `causes-${name}`);
    };
    for (const [name, clicks, view, texts] of [
      ['error', [link('health', '1 message is being retried')], 'address', ['the last error: no tax rate for <img src=x onerror=alert(1)>']],
      ['payload', [link('health', '1 dead letter'), link('dead-letters')], 'dead-letter', ['unexpected end of JSON input']],
      ['task', [link('health', '1 task failed'), link('tasks')], 'task', ['row 17 has no amount', 'march.csv']],
      ['mistyped-address', [link('backlogs', 'improter')], 'address', ['no launcher serves it; check its spelling']],
      ['mistyped-pool', [link('queues', 'exproter')], 'tasks', ['tb::shop::exproter is offline']],
      ['crash', [link('health', '1 launch is failing')], 'task', [cause]],
      ['blocked', [link('failing', 'mailer')], 'address', [/has had it for \w+s: a handler is still running/]],
    ]) {
      for (const target of clicks) await target.click();
      for (const text of texts) await c.says(`view-${view}`, text);
      await looksRight(name);
      await c.open('');
    }
    await c.says('backlogs', 'improter');
    await looksRight('live');
    const status = await operated.run('status');
    for (const text of ['failed tasks in the last 15 minutes: 1\n', 'launches fail: 1\n    tb::shop::researcher', 'being retried: 1\n    ag::shop::tax']) assert.ok(status.includes(text), status);
    assert.match(await operated.run('backlog', 'explain', 'ag::shop::tax::north-wind-traders'), /invoice.uploaded .*no tax rate/);

    await c.go('Agents');
    await c.row('replicas', 'shop::mailer').filter({ hasText: 'online' }).waitFor();
    await c.row('replicas', 'shop::importer').locator('[data-title=Running]').filter({ hasText: '1 task' }).waitFor();
    await looksRight('agents');
    await link('replicas', 'importer').click();
    await c.says('pager', '1–2 of 2');

    await c.go('Tasks');
    await c.says('pager', '1–4 of 4');
    await c.says('tasks', '400 of 1,000 invoices');
    for (const shown of [page.getByRole('progressbar'), page.getByText('400 of 1,000 invoices')]) {
      const box = await shown.boundingBox();
      assert.ok(box.x + box.width <= 390, 'the progress is in view');
    }
    await looksRight('tasks');
    await page.getByLabel("Launchers' replicas").selectOption('shown');
    await link('tasks', /^replica/).first().waitFor();
    await link('tasks', /^export/).click();
    await c.says('view-task', '400 of 1,000 invoices');
    await looksRight('running-task');

    await c.open(`addresses/${encodeURIComponent('ag::shop::backend::north-wind-traders')}`);
    for (const text of ['"customer": "<img src=x onerror=alert(1)>"', '"cents": 9007199254740993', '"id": "a, \\"b\\": {c}"', 'expire.<b>1042</b>']) await c.says('view-address', text);
    await looksRight('state');
  });
});
