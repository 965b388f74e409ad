// Markdown in answers: it is formatted, runs no script, and loads nothing.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { Agent } from '../harness/agent.mjs';
import { Console } from '../harness/console.mjs';
import { scenario } from '../harness/scenario.mjs';

/** Each entry is a construct in two halves; the page draws the first before the second arrives. */
const hostile = (bait) => [
  ['<script>hacked(1)', `</script><script src="${bait}/script"></script>`],
  [`<img src="${bait}/img" onerror="hacked(2)"`, '><svg onload="hacked(3)">'],
  [`<style>@import "${bait}/import"; p { background: url(${bait}/css) }`, `</style><link rel="stylesheet" href="${bait}/link">`],
  [`<iframe src="${bait}/frame"`, `></iframe><meta http-equiv="refresh" content="0;url=${bait}/refresh"><base href="${bait}/">`],
  [`![pixel](${bait}/pixel`, `.png) ![by reference][r] [![nested](${bait}/nested)](${bait}/outer)\n\n[r]: ${bait}/reference`],
  ['[a](javascript:hacked(4)', ') [b](JaVa&#x53;cript:hacked(5)) [c](<java\tscript:hacked(6)>) [d](vbscript:hacked(7))'],
  ['[e](data:text/html,%3Cscript%3Ehacked(8)%3C/script%3E', ') [f](data:image/png;base64,AAAA) ![g](data:image/png;base64,AAAA)'],
  ['<javascript:hacked(9)', `> <${bait}/autolink> ${bait}/bare [h](${bait.replace('http:', '')}/relative) [i](/console/exchange)`],
  [`[j](${bait}/title '" onmouseover="hacked(10)`, "')"],
  ['```"><img src=x onerror=hacked(11)>\n</code></pre><script>hacked(12)</script>', '\n```'],
  [`| <b style="background:url(${bait}/cell)">x</b> |\n| :-`, '-: |\n| <img src=x onerror=hacked(13)> |'],
];

/** In the page: records each element and attribute that the log ever gets. */
function recordMarkup() {
  const seen = new Set();
  globalThis.markup = seen;
  const log = document.querySelector('[data-testid=chat-log]');
  new MutationObserver(() => {
    for (const e of log.querySelectorAll('.markdown *')) {
      seen.add(e.localName);
      for (const { name, value } of e.attributes) seen.add(name === 'href' ? `href=${value}` : `@${name}`);
    }
  }).observe(log, { subtree: true, childList: true, attributes: true });
}

// Without the content security policy, so that the renderer alone must be safe.
scenario('calls: hostile Markdown runs no script and loads nothing, also half streamed', { context: { bypassCSP: true } }, async ({ context, page, watch, name }) => {
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request.url);
    response.writeHead(200, { 'content-type': 'text/html' }).end('<link rel="icon" href="data:,">');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    const bait = `http://127.0.0.1:${server.address().port}`;
    const hacked = [];
    await context.exposeFunction('hacked', (n) => hacked.push(n));
    const agent = await Agent.enter(name);
    const c = await Console.asUser(page, name, name);
    await page.evaluate(recordMarkup);
    await c.ask(agent.address, 'Do your worst');
    const call = await agent.turn();
    for (const [i, [start, end]] of hostile(bait).entries()) {
      await call.write(`\n\nbegin${i}.\n\n${start}`);
      await c.get('output').filter({ hasText: `begin${i}.` }).waitFor();
      await call.write(end);
    }
    const all = hostile(bait).map((halves) => halves.join('')).join('\n\n');
    await call.write(all, { name: 'reasoning' });
    await call.data(`<svg xmlns="http://www.w3.org/2000/svg" onload="hacked(14)"><image href="${bait}/svg"/></svg>`, { mediaType: 'image/svg+xml' });
    await call.data(`${bait}/uri`, { mediaType: 'text/uri-list' });
    await call.ask(all);
    await c.get('question').waitFor();
    for (const summary of await c.call(call).locator('summary').all()) await summary.click();
    await c.button('Reply').waitFor();

    assert.match(await c.get('output').textContent(), /<script>hacked\(1\)<\/script>/);
    // Raw HTML is text, so its URLs are bare ones.
    const bare = ['', 'bare', 'cell', 'css', 'frame', 'img', 'import', 'link', 'pixel', 'refresh', 'script'];
    const links = ['autolink', 'outer', 'pixel.png', 'reference', 'title', ...bare].map((path) => `href=${bait}/${path}`);
    const markup = ['a', 'button', 'code', 'div', 'figure', 'p', 'pre', 'span', 'table', 'tbody', 'td', 'th', 'thead', 'tr'];
    const attributes = ['aria-label', 'class', 'rel', 'tabindex', 'target', 'title', 'type'].map((a) => `@${a}`);
    assert.deepEqual((await page.evaluate(() => [...globalThis.markup])).sort(), [...links, ...markup, ...attributes].sort());
    assert.equal(await c.get('chat-log').locator('img, svg, iframe, object, script, style, link').count(), 0);
    assert.deepEqual(watch.problems, []);

    // A link opens only on a click. That request also shows that the server would have seen others.
    watch.allowed.add(bait);
    const opened = context.waitForEvent('page');
    await c.get('output').getByRole('link', { name: `${bait}/autolink` }).click();
    const tab = await opened;
    await tab.waitForLoadState();
    assert.deepEqual(await tab.evaluate(() => [globalThis.opener, document.referrer]), [null, '']);
    assert.deepEqual(requests, ['/autolink']);
    assert.deepEqual(hacked, []);
  } finally {
    server.close();
    server.closeAllConnections();
  }
});

scenario('calls: a long answer fits a narrow window, and the log follows it until the user scrolls up', { context: { viewport: { width: 380, height: 700 } } }, async ({ page, name }) => {
  const agent = await Agent.enter(name);
  const c = await Console.asUser(page, name, name);
  await c.ask(agent.address, 'Report');
  const call = await agent.turn();
  const wide = 'wide '.repeat(40);
  const row = (cell) => `${`| ${cell} `.repeat(12)}|\n`;
  await call.write(`# Title\n\n\`\`\`\n${wide}\n\`\`\`\n\n${row('column')}${row('---')}${row('cell')}\n${'x'.repeat(300)}\n\n${'- item\n'.repeat(40)}`);
  await c.get('output').getByRole('heading', { name: 'Title' }).waitFor();
  const log = c.get('chat-log');
  const place = () => log.evaluate((e) => ({ top: e.scrollTop, atEnd: e.scrollHeight - e.scrollTop - e.clientHeight < 2, fits: e.scrollWidth <= e.clientWidth }));
  const { atEnd, fits } = await place();
  assert.deepEqual({ atEnd, fits }, { atEnd: true, fits: true });
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await log.evaluate((e) => e.scrollTo(0, 100));
  await call.write('- more\n');
  await c.get('output').filter({ hasText: 'more' }).waitFor();
  assert.equal((await place()).top, 100);
  await log.evaluate((e) => e.scrollTo(0, e.scrollHeight));
  await call.write('- the\n- very\n- end\n');
  await c.get('output').filter({ hasText: 'very' }).waitFor();
  assert.ok((await place()).atEnd);
});
