// A page in both themes, at a desktop's and a phone's width.

import path from 'node:path';
import { usable } from './access.mjs';

/** Checks the page in each look. If BROWSER_LOOKS names a directory, it gets a screenshot of each. */
export async function usableEverywhere(page, name, phone = 390) {
  const before = page.viewportSize();
  for (const [width, colorScheme] of [[phone, 'dark'], [phone, 'light'], [1280, 'dark'], [1280, 'light']]) {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    if (process.env.BROWSER_LOOKS) await page.screenshot({ path: path.join(process.env.BROWSER_LOOKS, `${name}-${width}-${colorScheme}.png`) });
    await usable(page);
  }
  await page.setViewportSize(before);
}

export const usableOnSmallPhones = (page, name) => usableEverywhere(page, name, 320);
