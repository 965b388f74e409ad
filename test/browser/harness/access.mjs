// What people need who do not see a page as its makers do.

import assert from 'node:assert/strict';
import { matches } from './scenario.mjs';

/** In the page: what has the focus, and whether that can be seen. */
export function focused() {
  const e = document.activeElement;
  if (!e || e === document.body || e === document.documentElement) return null;
  const name = e.getAttribute('aria-label') || e.labels?.[0]?.textContent || e.textContent || e.id || e.tagName;
  const style = getComputedStyle(e);
  const box = e.getBoundingClientRect();
  const outline = style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) > 0;
  return {
    name: name.trim().replace(/\s+/g, ' ').slice(0, 120),
    visible: (outline || style.boxShadow !== 'none') && box.width > 0 && box.bottom > 0 && box.top < innerHeight,
  };
}

/** Waits until the focus is on something with this name. */
export const hasFocus = (page, name) => matches(async () => (await page.evaluate(focused))?.name ?? '', name);

/** Presses Enter on a control. Unlike a click, a key press does not wait by itself until that is enabled. */
export const pressEnterOn = (control) => control.and(control.page().locator(':enabled')).press('Enter');

/** What can be used on a page and has no name for a screen reader. */
export async function unnamed(page) {
  const cdp = await page.context().newCDPSession(page);
  try {
    const { nodes } = await cdp.send('Accessibility.getFullAXTree');
    const used = /^(button|link|textbox|searchbox|combobox|checkbox|radio|listbox|slider|spinbutton|switch|tab|menuitem|progressbar|img|table|navigation)$/;
    return nodes
      .filter((n) => !n.ignored && used.test(n.role?.value) && !n.name?.value?.trim())
      .map((n) => `${n.role.value} ${n.nodeId}`);
  } finally {
    await cdp.detach();
  }
}

/** In the page: texts whose contrast is less than people with weak eyes need (WCAG 2, AA). */
export function contrasts() {
  const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
  const rgba = (colour) => {
    canvas.clearRect(0, 0, 1, 1);
    canvas.fillStyle = colour;
    canvas.fillRect(0, 0, 1, 1);
    const [r, g, b, a] = canvas.getImageData(0, 0, 1, 1).data;
    return { r, g, b, a: a / 255 };
  };
  const over = (top, under) => {
    const mix = (t, u) => t * top.a + u * (1 - top.a);
    return { r: mix(top.r, under.r), g: mix(top.g, under.g), b: mix(top.b, under.b), a: 1 };
  };
  const luminance = ({ r, g, b }) => {
    const part = (v) => (v / 255 <= 0.03928 ? v / 255 / 12.92 : ((v / 255 + 0.055) / 1.055) ** 2.4);
    return 0.2126 * part(r) + 0.7152 * part(g) + 0.0722 * part(b);
  };
  const background = (e) => {
    const layers = [];
    for (let at = e; at; at = at.parentElement) layers.push(rgba(getComputedStyle(at).backgroundColor));
    const dark = getComputedStyle(document.documentElement).colorScheme.includes('dark');
    return layers.reduceRight((under, top) => over(top, under), dark ? { r: 18, g: 18, b: 18, a: 1 } : { r: 255, g: 255, b: 255, a: 1 });
  };
  const bad = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const e = node.parentElement;
    const text = node.textContent.trim();
    if (!text || !e.checkVisibility({ opacityProperty: true, visibilityProperty: true }) || e.closest(':disabled, [aria-disabled=true], script, style, svg')) continue;
    const style = getComputedStyle(e);
    const under = background(e);
    const front = over(rgba(style.color), under);
    const [high, low] = [luminance(front), luminance(under)].sort((x, y) => y - x);
    const ratio = (high + 0.05) / (low + 0.05);
    const large = parseFloat(style.fontSize) >= 24 || (parseFloat(style.fontSize) >= 18.66 && Number(style.fontWeight) >= 700);
    if (ratio < (large ? 3 : 4.5)) bad.push(`${ratio.toFixed(2)} "${text.slice(0, 40)}" ${style.color} on ${JSON.stringify(under)}`);
  }
  return [...new Set(bad)].slice(0, 10);
}

/** Fails if the page has a control without a name, a text of too little contrast, or content wider than the window. */
export async function usable(page) {
  const where = new URL(page.url()).hash;
  assert.deepEqual(await unnamed(page), [], `${where}: without a name`);
  assert.deepEqual(await page.evaluate(contrasts), [], `${where}: hard to read`);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${where}: too wide`);
}
