// A customer of `gateway new --template app`, with a browser profile of her own. She records all that her page has
// shown and received. Her actions run inside the page, because 20 pages of simulated input would take minutes.

import { patience } from './scenario.mjs';

export const ends = ['completed', 'failed', 'cancelled'];

/** Runs in the page. It reports each new state of a row, and the task of each progress report and message. */
async function observe() {
  document.body.style.display = 'none'; // painting 20 pages would take a processor; application.mjs checks the looks
  const reported = new Map();
  const report = (kind, id, status = '') => {
    if (reported.get(kind + id) !== status) window.record(kind, id, status);
    reported.set(kind + id, status);
  };
  const reportRows = () => {
    for (const row of document.querySelectorAll('li[data-status]')) report('row', row.id, row.dataset.status);
  };
  new MutationObserver(reportRows).observe(document.querySelector('#tasks'), { subtree: true, childList: true });
  reportRows();

  // The page would not display another customer's report, so listen to its session too.
  const { Tasks } = await import('/tasks.js');
  const { list } = Tasks.prototype;
  Tasks.prototype.list = function () {
    Tasks.prototype.list = list;
    this.session.on('progress', ({ taskId }) => report('frame', taskId));
    this.session.on('message', (message) => [message.json() ?? []].flat().map(({ taskId }) => report('frame', taskId)));
    return this.list();
  };
}

export class Customer {
  /** The jobs that the gateway has accepted. */
  jobs = [];
  /** The successive statuses of each row, by its id. */
  statuses = new Map();
  /** The ids of the tasks about which her session has received a frame. */
  received = new Set();

  constructor(name) {
    this.name = name;
  }

  async open(browser, watch, app) {
    const context = await browser.newContext({ viewport: { width: 400, height: 200 }, reducedMotion: 'reduce' });
    context.setDefaultTimeout(patience);
    context.on('weberror', (event) => watch.problem(`${this.name}: uncaught: ${event.error().stack}`));
    context.on('console', (message) => watch.note(`${this.name}: ${message.text().split('\n')[0]}`));
    await context.exposeFunction('record', (kind, id, status) => {
      if (kind === 'frame') this.received.add(id);
      else this.statuses.set(id, [...(this.statuses.get(id) ?? []), status]);
    });
    this.page = await context.newPage();
    await this.page.goto(`${app}/?customer=${this.name}`);
    await this.page.evaluate(observe);
  }

  async reload() {
    await this.page.reload();
    await this.page.evaluate(observe);
  }

  /** Stops the page's scripts and timers, and returns the function that resumes them. */
  async sleep() {
    const debug = await this.page.context().newCDPSession(this.page);
    const paused = new Promise((resolve) => debug.once('Debugger.paused', resolve));
    await debug.send('Debugger.enable');
    const resumed = debug.send('Runtime.evaluate', { expression: 'debugger' }); // a page can miss Debugger.pause
    await paused;
    return () => Promise.all([debug.send('Debugger.disable'), resumed]);
  }

  /** Returns what the page shows. */
  view() {
    return this.page.evaluate(() => ({
      connection: document.querySelector('#connection').textContent,
      problem: document.querySelector('#problem').textContent,
      ready: document.querySelector('#start').matches(':enabled:not([aria-disabled])'),
      rows: [...document.querySelectorAll('li[data-status]')].map((row) => ({
        id: row.id,
        title: row.querySelector('h3').textContent,
        status: row.dataset.status,
        detail: row.querySelector('.detail').textContent,
        completion: row.querySelector('progress').value,
      })),
    }));
  }

  /** Waits until a function of the view has a result, and returns that. */
  async until(what, select) {
    const deadline = Date.now() + patience;
    for (;;) {
      const view = await this.view();
      const result = select(view);
      if (result) return result;
      if (Date.now() > deadline) throw new Error(`${this.name} still waits for ${what}: ${JSON.stringify(view)}`);
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
  }

  /** Waits until a job's row meets a condition, and returns the row. */
  row({ title }, condition) {
    return this.until(`"${title}" with ${condition}`, ({ rows }) => rows.find((row) => row.title === title && condition(row)));
  }

  /** Submits the form. It returns the page's error, which is empty if the gateway has accepted the job. */
  async order(job) {
    await this.until('the form', (view) => view.ready);
    await this.page.evaluate(({ title, invoices, broken }) => {
      const { elements } = document.querySelector('#order');
      elements.title.value = title;
      elements.invoices.value = invoices;
      elements.broken.checked = broken;
      elements.start.click();
    }, job);
    const { problem } = await this.until(`the receipt of "${job.title}"`, (view) => view.ready && view);
    if (!problem) this.jobs.push(job);
    return problem;
  }

  cancel({ id }) {
    return this.page.evaluate((id) => document.getElementById(id).querySelector('[name=cancel]').click(), id);
  }
}
