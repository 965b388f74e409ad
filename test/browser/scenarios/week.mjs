// A bad week of `gateway new --template app`. TestAppSurvivesABadWeek in test/packages runs this scenario, and
// causes the faults. Each day has one fault, with jobs that run when it begins and jobs that are ordered during it.

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from '../harness/control.mjs';
import { Customer, ends } from '../harness/customer.mjs';
import { eventually, patience, scenario } from '../harness/scenario.mjs';

const [size, invoices, outageMs, sleepMs] = ['CUSTOMERS', 'INVOICES', 'OUTAGE_MS', 'SLEEP_MS'].map((name) => Number(process.env[name]));
const customers = Array.from({ length: size }, (_, i) => new Customer(`customer${i}`));
const each = (action, group = customers) => Promise.all(group.map(action));

// The kinds of job, each with the end that it has without a fault.
const completing = (n) => ({ invoices: n, broken: false, status: 'completed', detail: `Imported ${n} of ${n} invoices` });
const failing = (n) => ({ invoices: 2 * n, broken: true, status: 'failed', detail: `invoice ${n + 1} has no amount` });
const endless = () => ({ invoices: 1000, broken: false, status: 'cancelled', detail: 'You cancelled this task' });

const list = async (...args) => JSON.parse(await ask('run', { args: [...args, '--output', 'json'] }));
const tasks = (...filter) => list('tasks', 'list', '--type', 'import', '--limit', '0', ...filter);
const disconnected = (prefix) => eventually(`the end of ${prefix}`, async () => (await list('sessions', 'list', '--identity', prefix)).length === 0);

let today;
let serial = 0;
const titled = (job) => ({ ...job, title: `${today} ${++serial}` });

async function start(customer, kind) {
  const job = titled(kind);
  assert.equal(await customer.order(job), '', `${customer.name} cannot order "${job.title}"`);
  return job;
}

const startShortJobs = (group = customers) => each((customer, i) => start(customer, i % 2 ? failing(2) : completing(2)), group);

// A day calls hit while its fault is in effect. That checks that jobs from before the fault are still running.
// The second argument is the task of a job that runs until the day's end.
const days = {
  async 'no fault'(hit) {
    await hit();
    await startShortJobs();
  },

  async 'deploy of the agents'(hit) {
    await Promise.all([ask('stop-agents'), startShortJobs()]);
    await disconnected('ag::live::account::');
    await hit();
    await startShortJobs();
    await ask('start-agents');
  },

  async 'rolling restart'(hit) {
    for (const index of [0, 1]) {
      await Promise.all([ask('stop-gateway', { index }).then(hit), startShortJobs()]);
      await ask('start-gateway', { index });
    }
  },

  async 'killed worker'(hit, endlessId) {
    const [before] = await list('tasks', 'show', endlessId);
    await hit(); // afterwards, the worker's jobs may be queued
    await ask('kill-worker', { identity: before.assigned_to });
    await startShortJobs();
    await eventually("another attempt of the killed worker's job", async () => {
      await sleep(500);
      const [after] = await list('tasks', 'show', endlessId);
      return after.status === 'running' && after.attempt > before.attempt;
    });
  },

  async 'restart of the broker'(hit) {
    await ask('kill-broker');
    const restart = async () => {
      await hit();
      await sleep(outageMs);
      await each((customer) => customer.until('an order that waits for the broker', (view) => !view.ready));
      await ask('start-broker');
    };
    await Promise.all([startShortJobs(), restart()]);
  },

  async 'full quota'(hit) {
    // The gateway accepts these jobs, but their agents find no room for the tasks.
    await ask('stop-agents');
    await startShortJobs();
    await ask('fill-quota');
    await hit();
    await each(async (customer) => {
      const problem = await eventually('a rejected order', async () => {
        const rejection = await customer.order(titled(completing(2)));
        if (!rejection) await ask('fill-quota'); // on a slow machine, a late count has freed some room
        return rejection;
      });
      assert.match(problem, /storage quota/);
    });
    await ask('fill-quota');
    await ask('start-agents');
    await ask('await-full-quota');
    const views = await each((customer) => customer.view());
    assert.ok(views.some(({ rows }) => rows.some((row) => row.status === 'accepted')), 'no order waits for its task');
    await sleep(outageMs);
    await ask('raise-quota');
  },

  async reload(hit) {
    await each(async (customer) => {
      await start(customer, completing(2));
      await customer.reload();
    });
    await hit();
  },

  async 'sleeping tabs'(hit) {
    const sleepers = customers.slice(0, 3); // one for each kind of job
    await startShortJobs(sleepers);
    const wakers = await each((customer) => customer.sleep(), sleepers);
    await Promise.all([hit(), startShortJobs(customers.slice(3)), sleep(sleepMs)]);
    await each((customer) => disconnected(`us::${customer.name}::`), sleepers);
    await Promise.all(wakers.map((wake) => wake()));
    await startShortJobs(sleepers);
  },
};

async function playDay(number, fault) {
  const began = Date.now();
  const kinds = [completing, failing, endless];
  const jobs = await each((customer, i) => start(customer, kinds[(i + number) % kinds.length](invoices)));
  const rows = await each((customer, i) => customer.row(jobs[i], (row) => row.completion > 0));

  const hits = [];
  const hit = async () => {
    const running = (await tasks('--status', 'running')).filter((task) => rows.some((row) => row.id === task.task_id));
    assert.notEqual(running.length, 0, `${today}: no job was running`);
    hits.push(running.length);
  };
  await fault(hit, rows[jobs.findIndex((job) => job.status === 'cancelled')].id);

  await each(async (customer, i) => {
    if (jobs[i].status !== 'cancelled') return;
    const { completion } = await customer.row(jobs[i], (row) => row.status === 'running');
    await customer.cancel(await customer.row(jobs[i], (row) => row.completion > completion));
    await customer.row(jobs[i], (row) => row.status === 'cancelled');
  });
  // The next fault must not be what repairs this one.
  await each((customer) => customer.until('the end of all jobs', (view) => showsAllEnds(customer, view)));
  console.log(`${today}: hit ${hits.join(' and ')} running jobs, and took ${Math.round((Date.now() - began) / 1000)} s`);
}

function showsAllEnds({ jobs }, { rows }) {
  return rows.every((row) => ends.includes(row.status)) && jobs.every((job) => rows.some((row) => row.title === job.title));
}

async function checkResults(customer, allTasks) {
  const { rows } = await customer.view();
  const outcomes = (jobs) => jobs.map(({ title, status, detail }) => `${title}: ${status}, ${detail}`).sort();
  // Reports are best effort. Without its last one, a completed job shows "Done".
  const lacksReport = (job) => job.status === 'completed' && rows.some((row) => row.title === job.title && row.detail === 'Done');
  for (const job of customer.jobs.filter(lacksReport)) console.log(`"${job.title}" has completed without its last report`);
  assert.deepEqual(outcomes(rows), outcomes(customer.jobs.map((job) => (lacksReport(job) ? { ...job, detail: 'Done' } : job))));

  const own = allTasks.filter((task) => task.viewer === customer.name);
  assert.deepEqual(rows.map((row) => `${row.id} ${row.status}`).sort(), own.map((task) => `${task.task_id} ${task.status}`).sort());

  for (const [id, statuses] of customer.statuses) {
    const end = statuses.findIndex((status) => ends.includes(status));
    if (end < 0) continue; // an order's row, which its task has replaced
    assert.deepEqual([...new Set(statuses.slice(end))], [rows.find((row) => row.id === id)?.status], `${id} was ${statuses}`);
  }

  assert.ok(own.some((task) => customer.received.has(task.task_id)), 'the test does not observe the session');
  const seen = allTasks.filter((task) => customer.statuses.has(task.task_id) || customer.received.has(task.task_id));
  assert.deepEqual(seen, own, `${customer.name} must see exactly her own jobs`);
}

scenario('app: in a bad week, each accepted job ends once, and only its customer sees it', { gateways: [], test: { timeout: 10 * patience } }, async ({ context, watch }) => {
  await each((customer) => customer.open(context.browser(), watch, process.env.APP));
  for (const [number, [name, fault]] of Object.entries(days).entries()) {
    today = name;
    watch.note(name);
    await playDay(number, fault);
    const allTasks = await tasks();
    await each((customer) => checkResults(customer, allTasks));
  }
  assert.deepEqual(await list('dead-letters', 'list'), []);
  console.log(`${customers.flatMap((customer) => customer.jobs).length} jobs of ${size} customers have ended as without faults`);
});
