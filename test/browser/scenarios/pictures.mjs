// The pictures of the console in docs/images: `make screenshots`. What they show is
// what the gateway says of people and programs that are really there.

import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { alone, createTask, leave, operated, received, report, say, userToken } from '../harness/control.mjs';
import { Agent } from '../harness/agent.mjs';
import { Console } from '../harness/console.mjs';
import { cause, withBrokenResearcher } from '../harness/launcher.mjs';
import { scenario } from '../harness/scenario.mjs';
import './staff.mjs';

const dir = process.env.PICTURES;
mkdirSync(dir, { recursive: true });

const agents = ['ag::shop::clerk::1', 'ag::shop::clerk::2', 'ag::shop::stock::main', 'ag::lab::planner::1', 'ag::lab::reader::a', 'ag::lab::reader::b'];
const worker = 'tb::lab::counter';
const asleep = 'ag::shop::night::1';

/** Keeps a little traffic going until stop is called. */
function traffic(also) {
  let going = true;
  const done = (async () => {
    for (let i = 1; going; i++) {
      const n = 2 + Math.round(6 * Math.abs(Math.sin(i / 5)));
      for (let k = 0; k < n && going; k++) {
        const from = agents[(i + k) % agents.length];
        const workspace = from.split('::')[1];
        const to = agents.filter((name) => name.includes(`::${workspace}::`))[k % 3];
        await say(from, to, `item ${i}.${k} is counted`, { subject: k % 2 ? 'stock.count' : 'news.day', metadata: { 'correlation-id': `day-${i}` } });
      }
      if (i % 4 === 0) await also();
      if (i % 4 === 0) await say(agents[0], asleep, `for the morning: ${i}`);
      await new Promise((resolve) => setTimeout(resolve, 250));
    }
  })();
  return { stop: () => { going = false; return done; } };
}

async function tasks() {
  const boss = agents[3];
  const ids = [];
  for (const type of ['count words', 'read papers', 'sort letters', 'weigh the evidence', 'draw a map']) {
    ids.push(await createTask(boss, { pool: 'counter', type, text: type }));
  }
  await received(worker, ids.length);
  const [words, papers, letters, evidence] = ids;
  for (const id of [words, papers, letters, evidence]) await report(worker, id, { does: 'claim' });
  await report(worker, letters, { completion: 1, summary: 'all in their boxes' });
  await report(worker, letters, { does: 'complete' });
  await report(worker, evidence, { does: 'fail', summary: 'the scales are broken' });
  return async () => {
    await report(worker, words, { completion: 0.35, summary: 'page 7 of 20' });
    await report(worker, papers, { completion: 0.8, summary: 'the last chapter' });
  };
}

scenario('pictures', { test: { timeout: 600_000 }, context: { viewport: { width: 1280, height: 720 } } }, async ({ page }) => {
  for (const name of agents) await alone.enter(name);
  await alone.enter(worker, 'work');
  await alone.enter(asleep);
  await leave(asleep);
  const busy = traffic(await tasks());
  try {
    await take(page);
  } finally {
    await busy.stop();
  }
});

async function take(page) {
  const c = await Console.asOperator(page);
  await c.go('Chat');
  await c.signIn(await userToken('alice', 'shop'));
  await c.chatSays(/^connected/);
  await c.go('Tail');
  const tail = c.get('view-tail');
  await tail.getByLabel('Address or workspace').fill('shop');
  await tail.getByRole('button', { name: 'Start' }).click();
  await c.get('message').nth(15).waitFor();
  await tail.getByRole('button', { name: 'Pause' }).click();
  await c.get('message').nth(2).getByRole('button').click();
  await c.get('message-detail').waitFor();
  await shoot(page, 'tail');
  await c.go('Live');
  await page.waitForTimeout(30_000); // so that the curves have a shape
  await shoot(page, 'live');
  await page.emulateMedia({ colorScheme: 'dark' });
  await c.go('Tasks');
  await page.locator('[role=progressbar][aria-valuenow="80"]').waitFor();
  await shoot(page, 'tasks');
}

async function shoot(page, view) {
  await page.mouse.move(0, 0);
  await page.screenshot({ path: path.join(dir, `console-${view}.png`) });
}

scenario('pictures of a dead letter and a task', { gateways: [operated], context: { viewport: { width: 1280, height: 720 } } }, async ({ page }) => {
  const [shop, invoices] = [await operated.enter('ag::shop::checkout::1'), await operated.enter('ag::shop::invoices::1', 'fail')];
  await say(shop, invoices, '{"order": 1042}', { subject: 'order.paid', metadata: { region: 'eu' } });
  const c = await Console.asOperator(page, 'dead-letters', operated);
  await c.refreshUntil('dead-letters', invoices);
  await c.rows('dead-letters').first().click();
  await c.get('message-detail').waitFor();
  await shoot(page, 'dead-letter');

  const agent = new Agent(await operated.enter('ag::shop::buyer::1', 'serve twice'));
  await (await Console.asUser(await page.context().newPage(), 'alice', 'shop', operated)).ask(agent.address, 'Order more kettles.');
  const first = await agent.turn();
  await page.waitForTimeout(1200);
  await first.fail('the supplier did not respond');
  const second = await agent.turn();
  await page.waitForTimeout(700);
  await second.write('Ordered 20 Lagoon kettles. They arrive on Tuesday.');
  await second.complete();
  await page.bringToFront();
  await c.open(`tasks/${first.id}`);
  await c.says('timeline', 'completed');
  await c.button('Cancel').waitFor({ state: 'detached' });
  await shoot(page, 'task');
});

scenario('picture of a call', { gateways: [operated], context: { viewport: { width: 1280, height: 900 } } }, async ({ context, page }) => {
  const [planner, request] = [await operated.enter('ag::travel::planner::1', 'plan'), 'Plan three days in Rome'];
  await withBrokenResearcher('travel', async () => {
    await (await Console.asUser(await context.newPage(), 'alice', 'travel', operated)).ask(planner, request);
    await page.bringToFront();
    const c = await Console.asOperator(page, 'calls', operated);
    await page.getByRole('link', { name: request }).click();
    await c.says('cause', cause);
    await c.says('timeline', 'step outline');
    await shoot(page, 'call');
  });
});

const answer = `Two kettles are **blue** and in stock:

| model | volume | price | in stock |
| --- | --- | ---: | ---: |
| Harbour | 1.2 l | 34.00 | 7 |
| Lagoon | 1.7 l | 49.50 | 2 |

The Lagoon is the one for four cups.`;

scenario('pictures of the chat', { context: { viewport: { width: 1280, height: 800 } } }, async ({ page }) => {
  const enter = (name, does, description) => alone.enter(`ag::store::${name.toLowerCase()}::1`, does, { name, description });
  const agent = new Agent(await enter('Advisor', 'serve', 'Finds and reserves products'));
  await enter('Billing', 'repeat', 'Explains invoices and refunds');
  await enter('Delivery', 'repeat', 'Tracks your orders');
  const c = await Console.asUser(page, 'alice', 'store');
  for (const [name, text] of [['Billing', 'Why was I charged twice?'], ['Delivery', 'Where is order 1042?'], ['Advisor', 'I need a blue kettle for four cups.']]) {
    await c.agent(name).click();
    await c.type(text);
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: text }).waitFor();
  }
  const call = await agent.turn();
  await call.standard('tool-call', { id: '1', name: 'search_catalogue', arguments: { product: 'kettle', colour: 'blue' } });
  await call.standard('tool-result', { id: '1', result: ['Harbour', 'Lagoon'] });
  await call.write(answer);
  await call.ask('Shall I reserve one?');
  await c.type('Yes, please.');
  await c.button('Reply').click();
  await (await agent.turn()).standard('tool-call', { id: '2', name: 'reserve', arguments: { model: 'Lagoon' } });
  await c.says('tool', 'running');
  await page.locator('.talk .badge').waitFor({ state: 'detached' });
  await shoot(page, 'chat');
});
