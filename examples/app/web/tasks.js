// A customer's tasks. The gateway's list of them is the truth, and events only say when to read it
// again. So the page is right after a reload, a reconnect or a long sleep.

import { TaskStatus } from "./aether.js";

/** @import { Session, TaskInfo } from "./aether.js" */
/** @typedef {{taskId: string, messageId: string, title: string}} Label As in account.go. */
/** @typedef {{id: string, agent: string, title: string, sentAt: number, failed?: boolean, unconfirmed?: string}} Order The message that asks for a task. `unconfirmed` is its payload, until the gateway has stored it. */
/** @typedef {{id: string, title: string, status: string, completion: number, detail: string, open: boolean, actions: ("retry" | "remove" | "cancel")[]}} Row */

const ended = [TaskStatus.COMPLETED, TaskStatus.FAILED, TaskStatus.CANCELLED, TaskStatus.REJECTED];
const messageStates = ["unknown", "stored", "delivered", "acked", "expired", "refused"]; // by their number in a MessageStatus
const orderLifeMs = 7 * 24 * 3600 * 1000; // the gateway's default retention of messages and tasks
const doubleClickMs = 1000;

export class Tasks {
  /** Whether the tasks of the present workspace have been read. */
  loaded = false;
  /** @type {TaskInfo[]} */
  #tasks = [];
  /** @type {Map<string, {progress: number, message: string}>} */
  #reports = new Map(); // by task id; a live report is up to a second ahead of the stored one
  /** @type {Map<string, Label | null>} */
  #labels = new Map(); // by task id; null while the page asks for it, or if the agent has none
  /** @type {Set<string>} */
  #checking = new Set(); // the ids of the orders that the page is asking about
  /** @type {Set<string>} */
  #sending = new Set(); // the ids of the orders that this page is sending
  #lastStart = { payload: "", at: 0 };
  /** @type {Order[]} */
  #unstoredOrders = []; // for a browser that blocks site data
  #refreshing = false;
  #stale = false;

  /**
   * @param {Session} session
   * @param {string} user
   * @param {() => void} changed
   */
  constructor(session, user, changed) {
    this.session = session;
    this.user = user;
    this.changed = changed;

    session.on("message", (message) => {
      // Other users can write to this window too, so check the sender.
      if (message.source !== this.#agent || message.subject !== "order.started") return;
      const label = /** @type {Label} */ (message.json());
      this.#labels.set(label.taskId, label);
      void this.refresh();
    });
    session.on("progress", (report) => {
      if (report.kind === "task") return void this.refresh(); // the task's state has changed
      this.#reports.set(report.taskId, { progress: report.completion, message: report.summary });
      this.changed();
    });
    session.on("deadLetter", ({ messageId }) => this.#failOrder(messageId));
    session.on("state", () => this.refresh());
    session.on("gap", () => this.refresh());
    session.on("workspace", ({ error }) => error && this.#reload()); // she is no longer a member
    addEventListener("storage", () => this.refresh()); // another tab has changed the orders
    setInterval(() => this.#poll().catch(console.warn), 5000);
    void this.refresh();
  }

  /**
   * The messages whose tasks no tab has seen yet. They outlast a closed tab.
   * @returns {Order[]}
   */
  get #orders() {
    try {
      return JSON.parse(localStorage.getItem(`orders ${this.user}`) ?? "[]");
    } catch {
      return this.#unstoredOrders;
    }
  }

  get #agent() {
    return `ag::${this.session.workspace}::account::${this.user}`;
  }

  /**
   * Resolves when the gateway has stored the order. The message launches the agent if it is offline.
   * @param {Record<string, unknown>} fields the values of the form
   */
  async start(fields) {
    const payload = JSON.stringify(fields);
    if (payload === this.#lastStart.payload && Date.now() - this.#lastStart.at < doubleClickMs) return;
    this.#lastStart = { payload, at: Date.now() };
    const id = crypto.getRandomValues(new BigUint64Array(2)).join("-");
    const same = this.#orders.find((order) => order.unconfirmed === payload && order.agent === this.#agent); // she tries again
    await this.#send(same ?? { id, agent: this.#agent, title: String(fields.title ?? ""), sentAt: Date.now(), unconfirmed: payload });
  }

  /** @param {string} id an unconfirmed order */
  async retry(id) {
    const order = this.#orders.find((order) => order.id === id);
    if (order) await this.#send(order);
  }

  /** @param {string} id an order */
  async remove(id) {
    this.#keepOrders(this.#orders.filter((order) => order.id !== id));
  }

  /**
   * Lists an order, and sends it. The agent recognises a repeat by its key, so a retry starts no second task.
   * @param {Order} order
   */
  async #send(order) {
    const { id, agent, unconfirmed } = order;
    if (!unconfirmed) return;
    this.#sending.add(id);
    this.#keepOrders(this.#orders.some((other) => other.id === id) ? this.#orders : [order, ...this.#orders]);
    try {
      await this.session.send(agent, unconfirmed, { subject: "order.submit", messageId: id, requestKey: id });
      this.#keepOrders(this.#orders.map((other) => (other.id === id ? { ...other, unconfirmed: "" } : other)));
    } catch (error) {
      if (!Object(error).retryable) await this.remove(id); // the gateway has rejected it
      throw error;
    } finally {
      this.#sending.delete(id);
      this.changed();
    }
  }

  /** @param {string} id */
  async cancel(id) {
    await this.session.cancelTask(id, "You cancelled this task");
    await this.refresh();
  }

  /** @param {string} workspace */
  async switchTo(workspace) {
    await this.session.switchWorkspace(workspace);
    await this.#reload();
  }

  async #reload() {
    this.#tasks = [];
    this.loaded = false;
    this.changed();
    await this.refresh();
  }

  /** Returns the orders and tasks of the present workspace, newest first. */
  list() {
    const orders = this.#orders.filter((order) => order.agent === this.#agent);
    return [...orders.map((order) => this.#describeOrder(order)), ...this.#tasks.map((task) => this.#describeTask(task))];
  }

  /** Reads the newest tasks. Calls during a read cause one further read. */
  async refresh() {
    this.#stale = true;
    if (this.#refreshing || this.session.state !== "connected" || !this.session.workspace) return;
    this.#refreshing = true;
    try {
      while (this.#stale) {
        this.#stale = false;
        const { workspace } = this.session;
        const tasks = await this.session.tasks({ workspace, includeViewed: true, limit: 100 });
        if (workspace !== this.session.workspace) continue;
        this.#tasks = tasks;
        this.loaded = true;
        void this.#completeLabels();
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
    if (this.#stale || this.list().some((row) => row.open)) await this.refresh();
    for (const order of this.#orders) {
      if (order.failed || order.unconfirmed || this.#checking.has(order.id)) continue;
      this.#checking.add(order.id);
      void this.#checkOrder(order).catch(console.warn).finally(() => this.#checking.delete(order.id));
    }
  }

  /**
   * Ends an order that has failed, or whose task is too old to be listed.
   * @param {Order} order
   */
  async #checkOrder({ id, agent }) {
    const state = messageStates[(await this.session.whereIs(id)).state];
    if (state === "expired" || state === "refused") return this.#failOrder(id);
    if (state === "stored" || state === "delivered" || agent !== this.#agent) return;
    if ((await this.#askLabels()).some((label) => label.messageId === id)) {
      await this.refresh(); // the task may also be too new
      await this.remove(id);
    } else if (state === "acked") {
      this.#failOrder(id); // the agent has dropped it
    }
  }

  /** @param {string} id */
  #failOrder(id) {
    this.#keepOrders(this.#orders.map((order) => (order.id === id ? { ...order, failed: true } : order)));
  }

  /** Asks the agent for its labels. It keeps only the newest ones. */
  async #askLabels() {
    const reply = await this.session.request(this.#agent, "{}", { subject: "order.labels", ttlMs: 60_000 });
    const labels = /** @type {Label[] | null} */ (reply.json()) ?? [];
    for (const label of labels) this.#labels.set(label.taskId, label);
    return labels;
  }

  /** Fetches the labels if a task is new to this page. */
  async #completeLabels() {
    const ids = this.#tasks.map((task) => task.taskId).filter((id) => !this.#labels.has(id));
    if (ids.length === 0) return;
    for (const id of ids) this.#labels.set(id, null);
    try {
      await this.#askLabels();
      this.#keepOrders(this.#orders);
    } catch (error) {
      console.warn(error);
      for (const id of ids) if (!this.#labels.get(id)) this.#labels.delete(id);
      this.#stale = true; // the next read asks again
    }
  }

  /**
   * Stores the orders that have no task yet.
   * @param {Order[]} orders
   */
  #keepOrders(orders) {
    const started = new Set(this.#tasks.map((task) => this.#labels.get(task.taskId)?.messageId));
    const kept = orders.filter((order) => !started.has(order.id) && Date.now() - order.sentAt < orderLifeMs);
    try {
      localStorage.setItem(`orders ${this.user}`, JSON.stringify(kept));
    } catch {
      this.#unstoredOrders = kept;
    }
    this.changed();
  }

  /**
   * @param {Order} order
   * @returns {Row}
   */
  #describeOrder({ id, title, failed, unconfirmed }) {
    const row = { id, title, completion: 0, open: !failed, actions: [] };
    if (failed) return { ...row, status: "failed", detail: "The task could not be started", actions: ["remove"] };
    if (!unconfirmed) return { ...row, status: "accepted", detail: "Waiting for your agent" };
    if (this.#sending.has(id)) return { ...row, status: "sending", detail: "Waiting for the server" };
    return { ...row, status: "unconfirmed", detail: "This may not have arrived", actions: ["retry", "remove"] };
  }

  /**
   * @param {TaskInfo} task
   * @returns {Row}
   */
  #describeTask({ taskId: id, status, error, lastReport }) {
    const live = this.#reports.get(id);
    const report = live && live.progress >= (lastReport?.progress ?? 0) ? live : lastReport;
    const open = !ended.includes(status);
    const title = this.#labels.get(id)?.title || `Task ${id.slice(-6)}`;
    /** @type {Omit<Row, "detail">} */
    const row = { id, title, status: TaskStatus[status].toLowerCase(), completion: report?.progress ?? 0, open, actions: open ? ["cancel"] : [] };
    if (status === TaskStatus.COMPLETED) return { ...row, completion: 1, detail: report?.progress === 1 ? report.message : "Done" };
    if (status === TaskStatus.QUEUED) return { ...row, detail: "Waiting for a worker" };
    return { ...row, detail: open ? (report?.message ?? "Starting") : error };
  }
}
