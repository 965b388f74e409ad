// An operator manages access: sessions, workspaces, keys and rules, and reads the audit log and the agents' cards.

import assert from 'node:assert/strict';
import { usable } from '../harness/access.mjs';
import { Console } from '../harness/console.mjs';
import { operated, say } from '../harness/control.mjs';
import { becomes, eventually, long, matches, scenario } from '../harness/scenario.mjs';

const options = { gateways: [operated] };
const markup = '<img src=x onerror=alert(1)>';

/** Runs an operator's command and returns its rows. */
const rowsOf = async (...args) => JSON.parse(await operated.run(...args, '-o', 'json'));

/** Opens the newest record of a kind that has a text. A response changes the rows in place, so none may be under way. */
async function openAuditRecord(c, kind, text) {
  await eventually('the audit record', async () => (await operated.run('audit', 'list', '--kind', kind)).includes(text));
  await c.go('Audit');
  const loaded = c.page.locator('.list[aria-busy=false]');
  await loaded.waitFor();
  await c.page.getByLabel('Kind').selectOption(kind);
  await loaded.locator('tbody tr').filter({ hasText: text }).first().click();
  await c.view('audit-record');
}

scenario('operator: kicks a session, and finds that in the audit log', options, async ({ page, name }) => {
  const agent = await operated.enter(`ag::${name}::agent::1`);
  const c = await Console.asOperator(page, 'sessions', operated);
  await c.row('sessions', agent).click();
  await page.getByRole('button', { name: 'Kick' }).click();
  await usable(page);
  await page.getByRole('button', { name: 'Go back' }).click();
  assert.deepEqual(await operated.sessions(agent), [agent]);
  await c.act('Kick', { Reason: 'maintenance' });
  await page.getByText('This identity is not connected.').waitFor();
  await becomes(() => operated.sessions(agent), []);

  await openAuditRecord(c, 'operator', 'sessions kick');
  await page.reload();
  await c.says('view-audit-record', `Target${agent}`);
});

scenario('operator: a rule explains a denial', options, async ({ page, name }) => {
  const [sender, vault] = [await operated.enter(`ag::${name}::sender::1`), `ag::${name}::vault::1`];
  const c = await Console.asOperator(page, 'rules', operated);
  await c.act('Add rule', { Principal: `ag::${name}::sender::*`, Address: 'nonsense', Note: markup });
  await page.getByRole('dialog').getByRole('alert').waitFor();
  await page.getByRole('dialog').getByLabel(/^Address/).fill(vault);
  await c.get('confirm').click();
  assert.match(await c.result(), /Added rule \d+/);
  await eventually('the denial', () => say(sender, vault, 'open').then(() => false, (e) => /PERMISSION_DENIED/.test(e.message)));

  await openAuditRecord(c, 'refusal', 'PERMISSION_DENIED');
  await page.getByRole('link', { name: 'Explain this send' }).click();
  await c.says('decision', /Decision\s*denied.*Without rules\s*allowed/);
  await usable(page);
  await c.rows('matching').filter({ hasText: markup }).click();
  await c.act('Remove rule');
  await page.getByText('There are no rules.').waitFor();
  await page.getByLabel('Sender').fill(sender);
  await page.getByLabel('Target address').fill(vault);
  await eventually('the decision', async () => {
    await page.getByRole('button', { name: 'Explain' }).click();
    return (await c.get('decision').getAttribute('data-allowed')) === 'true';
  });
});

scenario('operator: creates and removes a workspace, a member and a key, on a phone', { ...options, ...long, context: { viewport: { width: 390, height: 800 } } }, async ({ page, name }) => {
  const c = await Console.asOperator(page, 'workspaces', operated);
  await c.act('Create workspace', { Name: name });
  await c.act('Add member', { User: 'alice' });
  await c.act('Exclude', {}, c.row('members', 'alice'));
  await c.row('members', 'alice').filter({ hasText: 'excluded by an operator' }).waitFor();
  assert.deepEqual((await rowsOf('workspace', 'members', name)).map((m) => [m.user, m.member]), [['alice', false]]);
  await usable(page);

  await c.go('Keys');
  await c.act('Create key', { Name: markup, Workspaces: name, Implementation: 'clerk', Specifier: '1' });
  const secret = await c.get('result').locator('code').textContent();
  assert.match(await operated.run('send', '--token', secret, '--as', `ag::${name}::clerk::1`, '--to', `ag::${name}::clerk::2`, '--text', 'hello'), /stored/);
  await c.result();
  assert.ok(!(await page.content()).includes(secret));
  await c.rows('keys').filter({ hasText: markup }).getByRole('link').click();
  await c.act('Revoke');
  await page.getByRole('heading', { name: /revoked/ }).waitFor();
  assert.ok((await rowsOf('key', 'list')).find((k) => k.name === markup).revoked_at > 0);

  await c.go('Workspaces');
  await c.row('workspaces', name).getByRole('link').click();
  await matches(() => page.getByRole('region', { name: 'Storage' }).innerText(), /Messages\s+[1-9][\d.]* (B|KiB)/);
  await page.getByRole('button', { name: 'Delete workspace' }).click();
  await page.getByLabel('Type its name').fill(`${name}x`);
  assert.ok(await c.get('confirm').isDisabled());
  await page.getByLabel('Type its name').fill(name);
  await c.get('confirm').click();
  assert.match(await c.result(), /Deleted the workspace/);
  await c.view('workspaces');
  assert.ok(!(await rowsOf('workspace', 'list')).some((w) => w.name === name));
});

scenario('operator: an agent shows its card and its URLs', options, async ({ page, name }) => {
  await operated.enter(`ag::${name}::advisor::1`, 'repeat', {
    name: 'Advisor', description: markup, public: true, skills: [{ id: 'find', name: 'Find a product', description: markup, tags: ['shop'], examples: [markup] }],
  });
  const c = await Console.asOperator(page, 'agents', operated);
  await page.getByRole('link', { name: 'Cards' }).click();
  await c.refreshUntil('agents', markup);
  await c.row('agents', `tb::${name}::advisor`).click();
  await c.view('agent');
  await page.reload();
  await c.says('view-agent', `Example: ${markup}`);
  await usable(page);
  await c.get('view-agent').locator('.copyable code').nth(2).waitFor();
  const [url, cardUrl, mcpUrl] = await c.get('view-agent').locator('.copyable code').allTextContents();
  const card = await (await fetch(cardUrl)).json();
  assert.deepEqual([card.name, card.supportedInterfaces[0].url], ['Advisor', url]);
  assert.equal(mcpUrl, new URL(`/mcp/ws/${name}`, url).href);
});
