// A customer's jobs. The gateway's list of tasks is the truth, and events only say when to read it
// again. So the jobs are right after a reload, a reconnect or a long sleep.

import { TaskStatus } from "./aether.js";

const ended = [TaskStatus.COMPLETED, TaskStatus.FAILED, TaskStatus.CANCELLED, TaskStatus.REJECTED];
const undeliverable = [4, 5]; // the states EXPIRED and REFUSED of a MessageStatus
const orderLifeMs = 7 * 24 * 3600 * 1000; // the gateway's default retention of messages and tasks

export class Jobs {
  /** Whether the tasks of the present workspace have been read. */
  loaded = false;
  #tasks = [];
  #reports = new Map(); // by task id; a live report is up to a second ahead of the stored one
  #labels = new Map(); // by task id; null while the page asks for it
  #refreshing = false;
  #stale = false;

  /**
   * @param {import("./aether.js").Session} session
   * @param {string} user
   * @param {() => void} changed
   */
  constructor(session, user, changed) {
    Object.assign(this, { session, user, changed });

    session.on("message", (message) => {
      // Other users can write to this window too, so check the sender.
      if (message.source !== this.#agent || message.subject !== "job.started") return;
      const label = message.json();
      this.#labels.set(label.taskId, label);
      this.refresh();
    });
    session.on("progress", (report) => {
      if (report.kind === "task") return this.refresh(); // the task's state has changed
      this.#reports.set(report.taskId, { progress: report.completion, message: report.summary });
      this.changed();
    });
    session.on("deadLetter", ({ messageId }) => this.#failOrder(messageId));
    session.on("state", () => this.refresh());
    session.on("gap", () => this.refresh());
    addEventListener("storage", () => this.refresh()); // another tab has changed the orders
    setInterval(() => this.#poll().catch(console.warn), 5000);
    this.refresh();
  }

  /** The messages that the gateway has accepted, and whose tasks no tab has seen yet. They outlast a closed tab. */
  get #orders() {
    return JSON.parse(localStorage.getItem(`orders ${this.user}`)) ?? [];
  }

  get #agent() {
    return `ag::${this.session.workspace}::account::${this.user}`;
  }

  /**
   * Resolves when the gateway has stored the job. The message launches the agent if it is offline.
   * @param {{title: string}} job
   */
  async start(job) {
    const agent = this.#agent;
    const { messageId } = await this.session.send(agent, JSON.stringify(job), { subject: "job.start" });
    this.#keepOrders([{ id: messageId, agent, title: job.title, sentAt: Date.now() }, ...this.#orders]);
  }

  /** @param {string} id */
  async cancel(id) {
    await this.session.cancelTask(id, "You cancelled this job");
    await this.refresh();
  }

  /** @param {string} workspace */
  async switchTo(workspace) {
    await this.session.switchWorkspace(workspace);
    this.#tasks = [];
    this.loaded = false;
    this.changed();
    await this.refresh();
  }

  /** Returns the jobs of the present workspace, newest first. */
  list() {
    const orders = this.#orders.filter((order) => order.agent === this.#agent);
    return [...orders.map((order) => this.#describeOrder(order)), ...this.#tasks.map((task) => this.#describeTask(task))];
  }

  /** Reads the newest tasks. Calls during a read cause one further read. */
  async refresh() {
    this.#stale = true;
    if (this.#refreshing || this.session.state !== "connected") return;
    this.#refreshing = true;
    try {
      while (this.#stale) {
        this.#stale = false;
        const { workspace } = this.session;
        const tasks = await this.session.tasks({ workspace, includeViewed: true, limit: 100 });
        if (workspace !== this.session.workspace) continue;
        this.#tasks = tasks;
        this.loaded = true;
        for (const { taskId } of tasks) if (!this.#labels.has(taskId)) this.#fetchLabel(taskId);
        this.#keepOrders(this.#orders);
      }
    } catch (error) {
      console.warn(error);
      this.#stale = true; // the timer tries again
    } finally {
      this.#refreshing = false;
    }
  }

  /** Finds the ends that had no event, because the page was offline or the gateway's broker was unavailable. */
  async #poll() {
    if (this.session.state !== "connected") return;
    if (this.#stale || this.list().some((job) => job.open)) await this.refresh();
    for (const { id, failed } of this.#orders) {
      if (!failed && undeliverable.includes((await this.session.whereIs(id)).state)) this.#failOrder(id);
    }
  }

  #failOrder(id) {
    this.#keepOrders(this.#orders.map((order) => (order.id === id ? { ...order, failed: true } : order)));
  }

  async #fetchLabel(taskId) {
    this.#labels.set(taskId, null);
    try {
      const reply = await this.session.request(this.#agent, JSON.stringify(taskId), { subject: "job.label", wait: "first", ttlMs: 60_000 });
      this.#labels.set(taskId, reply.json());
      this.#keepOrders(this.#orders);
    } catch (error) {
      console.warn(error);
      if (!this.#labels.get(taskId)) this.#labels.delete(taskId); // the next read asks again
      this.#stale ||= error.details?.reason !== "dropped";
    }
  }

  /** Stores the orders that have no task yet. */
  #keepOrders(orders) {
    const started = new Set(this.#tasks.map((task) => this.#labels.get(task.taskId)?.messageId));
    const kept = orders.filter((order) => !started.has(order.id) && Date.now() - order.sentAt < orderLifeMs);
    localStorage.setItem(`orders ${this.user}`, JSON.stringify(kept));
    this.changed();
  }

  #describeOrder({ id, title, failed }) {
    const detail = failed ? "The job could not be started" : "Waiting for your agent";
    return { id, title, status: failed ? "failed" : "accepted", completion: 0, detail, open: !failed, cancellable: false };
  }

  #describeTask({ taskId: id, status, error, lastReport }) {
    const live = this.#reports.get(id);
    const report = live?.progress >= (lastReport?.progress ?? 0) ? live : lastReport;
    const open = !ended.includes(status);
    const title = this.#labels.get(id)?.title || `Job ${id.slice(-6)}`;
    const job = { id, title, status: TaskStatus[status].toLowerCase(), completion: report?.progress ?? 0, open, cancellable: open };
    if (status === TaskStatus.COMPLETED) return { ...job, completion: 1, detail: job.completion === 1 ? report.message : "Done" };
    if (status === TaskStatus.QUEUED) return { ...job, detail: "Waiting for a worker" };
    return { ...job, detail: open ? (report?.message ?? "Starting") : error };
  }
}
