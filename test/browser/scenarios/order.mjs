// The approver's part of TestAnOrderSurvivesAKillBetweenEachTwoInterfaces.

import { Console } from '../harness/console.mjs';
import { b } from '../harness/control.mjs';
import { scenario } from '../harness/scenario.mjs';

scenario('the boss approves the order in the console', { gateways: [b] }, async ({ page }) => {
  const boss = await Console.asUser(page, 'boss', 'shop', b);
  await boss.openInbox();
  await boss.says('request', 'Order a teapot?');
  await boss.button('approve').click();
  await boss.says('outcome', 'by you');
});
