// Connects to the gateway as the customer, and shows her tasks.

import { connect } from "./aether.js";
import { Tasks } from "./tasks.js";

/** @type {(selector: string, parent?: ParentNode) => any} */
const $ = (selector, parent = document) => parent.querySelector(selector);
const query = new URLSearchParams(location.search);

// The demo's sign-in. Replace it together with customerOf in backend.go.
const customer = query.get("customer") ?? "alice";
fillSelect($("#customer"), new Set(["alice", "bob", customer]), customer);
$("#customer").onchange = () => {
  const next = new URLSearchParams(query);
  next.set("customer", $("#customer").value);
  $("#customer").value = customer; // Back can restore this page as it is now
  location.search = next.toString();
};

/** @type {HTMLFormElement} */
const form = $("#order");
keepValues(form, `form ${customer}`);

/**
 * @param {AbortSignal | null} signal
 * @returns {Promise<{url: string, user: string, workspaces: [string, ...string[]], token: string}>}
 */
async function fetchSession(signal = null) {
  const response = await fetch(`session?${new URLSearchParams({ customer })}`, { method: "POST", signal });
  if (!response.ok) throw Object.assign(new Error(await response.text()), { code: response.status === 401 ? "ERR_UNAUTHENTICATED" : undefined });
  return response.json();
}

async function open() {
  const { url, user, workspaces } = await fetchSession(AbortSignal.timeout(10_000));
  const workspace = workspaces.find((name) => name === query.get("workspace")) ?? workspaces[0];
  const session = await connect({
    url,
    user,
    workspace,
    tokenProvider: async ({ signal }) => (await fetchSession(signal)).token,
    waitForLog: true, // a send waits while the gateway's broker restarts
  });
  const tasks = new Tasks(session, user, () => showTasks(tasks));

  showConnection(session.state);
  session.on("state", () => showConnection(session.state));
  void session.ended.then((error) => error && showProblem("The connection has ended. Reload the page to connect again."));

  /** @type {HTMLSelectElement} */
  const menu = $("#workspace");
  fillSelect(menu, workspaces, workspace);
  menu.onchange = async () => {
    await act(menu, () => tasks.switchTo(menu.value));
    menu.value = session.workspace;
    query.set("workspace", session.workspace);
    history.replaceState(null, "", `?${query}`);
  };
  session.on("workspace", ({ workspace, error }) => {
    menu.value = workspace;
    if (error) showProblem("You no longer have access to your workspace.");
  });
  form.onsubmit = (event) => {
    event.preventDefault();
    void act($("#start"), () => tasks.start(valuesOf(form)));
  };
  $("#start").disabled = menu.disabled = false;
}

/** @param {Tasks} tasks */
function showTasks(tasks) {
  const list = $("#tasks");
  const rows = tasks.list().map((task) => {
    const row = document.getElementById(task.id) ?? $("#task").content.firstElementChild.cloneNode(true);
    row.id = task.id;
    row.dataset.status = $(".status", row).textContent = task.status;
    $("h3", row).textContent = $("progress", row).ariaLabel = task.title;
    $("progress", row).value = task.completion;
    $(".detail", row).textContent = task.detail;
    for (const button of row.querySelectorAll("button")) {
      const action = task.actions.find((name) => name === button.name);
      button.hidden = !action;
      button.ariaLabel = `${button.textContent} ${task.title}`;
      // A double click could reach the row that has taken the place of this one.
      button.onclick = (/** @type {MouseEvent} */ { detail }) => action && detail < 2 && act(button, () => tasks[action](task.id));
    }
    return row;
  });
  // Rows stay in place, so that a button keeps its focus.
  for (const row of [...list.children]) if (!rows.includes(row)) row.remove();
  for (const [i, row] of rows.entries()) if (list.children[i] !== row) list.insertBefore(row, list.children[i] ?? null);
  $("#empty").hidden = !tasks.loaded || rows.length > 0;
}

/** @param {string} state */
function showConnection(state) {
  $("#connection").dataset.state = state;
  $("#connection").textContent = state === "reconnecting" ? "offline, reconnecting" : state;
}

/**
 * Shows the customer what an error means for her. The SDK's own texts are for programmers.
 * @param {any} error
 */
function showError(error) {
  console.warn(error);
  if (error.code === "ERR_QUOTA_EXCEEDED") showProblem("This workspace has reached its storage quota.");
  else if (error.code === "ERR_UNAUTHENTICATED") showProblem("You are not signed in.");
  else if (error.code === "ERR_PERMISSION_DENIED") showProblem("You are not allowed to do that.");
  else if (error.code === "CLIENT_TOO_MANY_TABS") showProblem("Too many tabs are open. Please close one.");
  else showProblem(error.retryable || !error.code ? "The service cannot be reached at the moment." : "Something went wrong. Please try again.");
}

/** @param {string} text */
function showProblem(text) {
  $("#problem").textContent = text;
}

/**
 * Runs one action of a control at a time, and shows its error.
 * @param {HTMLElement} control
 * @param {() => Promise<void>} action
 */
async function act(control, action) {
  if (control.ariaDisabled) return;
  control.ariaDisabled = "true";
  showProblem("");
  await action().catch(showError);
  control.ariaDisabled = null;
}

/** @param {HTMLFormElement} form */
function valuesOf(form) {
  /** @type {NodeListOf<HTMLInputElement>} */
  const fields = form.querySelectorAll("[name]");
  /** @param {HTMLInputElement} field */
  const read = (field) => ({ checkbox: field.checked, number: field.valueAsNumber })[field.type] ?? field.value;
  return Object.fromEntries([...fields].map((field) => [field.name, read(field)]));
}

/**
 * Keeps what she has entered across a reload of this tab.
 * @param {HTMLFormElement} form
 * @param {string} key
 */
function keepValues(form, key) {
  try {
    for (const [name, value] of Object.entries(JSON.parse(sessionStorage.getItem(key) ?? "{}"))) {
      const field = $(`[name="${name}"]`, form);
      if (field) field[field.type === "checkbox" ? "checked" : "value"] = value;
    }
    form.oninput = () => sessionStorage.setItem(key, JSON.stringify(valuesOf(form)));
  } catch (error) {
    console.warn(error); // the browser blocks site data
  }
}

/**
 * @param {HTMLSelectElement} select
 * @param {Iterable<string>} names
 * @param {string} chosen
 */
function fillSelect(select, names, chosen) {
  select.replaceChildren(...[...names].map((name) => new Option(name, name, false, name === chosen)));
}

// The page may load during an outage. Once it is connected, the SDK reconnects by itself.
async function keepTrying() {
  try {
    await open();
    showProblem("");
  } catch (error) {
    showError(error);
    setTimeout(keepTrying, 3000);
  }
}

void keepTrying();
