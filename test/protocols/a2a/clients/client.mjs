// The scenarios with the official JavaScript clients. Usage: client.mjs BINDING URL_A URL_B TOKEN DIR
// The binding "0.3" selects the client of that version, which cannot list tasks.
import assert from "node:assert/strict";
import { existsSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { ListTasksRequest, ListTasksResponse, SendMessageRequest, StreamResponse, Task } from "@a2a-js/sdk";
import * as current from "@a2a-js/sdk/client";
import * as legacy from "@a2a-js/sdk-0.3/client";

const [binding, urlA, urlB, token, directory] = process.argv.slice(2);
const old = binding === "0.3";
const numbers = (n) => Array.from({ length: n }, (_, i) => `${i} `).join("");
const [half, whole] = [numbers(100), numbers(200)];

function fetchImpl(url, init) {
  const headers = new Headers(init?.headers);
  headers.set("Authorization", `Bearer ${token}`);
  return fetch(url, { ...init, headers });
}

// The default resolver fetches the card without a credential.
function connect(url) {
  const sdk = old ? legacy : current;
  const Transport = binding === "HTTP+JSON" ? sdk.RestTransportFactory : sdk.JsonRpcTransportFactory;
  return new sdk.ClientFactory({ transports: [new Transport({ fetchImpl })] }).createFromUrl(url);
}

function send(client, text, taskId) {
  const message = { messageId: crypto.randomUUID(), taskId };
  return client.sendMessageStream(
    old
      ? { message: { ...message, kind: "message", role: "user", parts: [{ kind: "text", text }] } }
      : SendMessageRequest.fromJSON({ message: { ...message, role: "ROLE_USER", parts: [{ text }] } }),
  );
}

// The results of both versions are compared in their JSON forms.
const plain = (task) => (old ? task : Task.toJSON(task));
const stateOf = (task) => task.status.state.replace("TASK_STATE_", "").replace("_", "-").toLowerCase();
const textOf = (...holders) => holders.flatMap((holder) => holder.parts.map((part) => part.text)).join("");

// Reads a stream to its end, or cuts it when stop is true for the text so far.
async function read(events, stop = () => false) {
  let task;
  let text = "";
  for await (const raw of events) {
    const event = old ? raw : Object.values(StreamResponse.toJSON(raw))[0];
    if (event.id) [task, text] = [event, textOf(...(event.artifacts ?? []))];
    else if (event.status) task.status = event.status;
    else text += textOf(event.artifact);
    if (stop(text)) break;
  }
  return { ...task, text };
}

const [a, b] = [await connect(urlA), await connect(urlB)];

const streamed = await read(send(a, directory));
assert.deepEqual([stateOf(streamed), streamed.text], ["completed", whole]);
console.log("stream");

const cut = await read(send(a, `${directory}/gate`), (text) => text === half);
const resumed = await read(b.resubscribeTask({ id: cut.id }), () => writeFileSync(`${directory}/gate`, ""));
assert.deepEqual([stateOf(resumed), resumed.text], ["completed", whole]);
assert.equal(textOf(...plain(await a.getTask({ id: cut.id })).artifacts), whole);
console.log("resubscribe");

const running = await read(send(a, `${directory}/never`), (text) => text === half);
const cancelled = plain(await b.cancelTask({ id: running.id }));
assert.deepEqual([stateOf(cancelled), textOf(...cancelled.artifacts)], ["canceled", half]);
while (!existsSync(`${directory}/never.cancelled`)) await sleep(20);
console.log("cancel");

const asking = await read(send(a, "ask"));
assert.deepEqual([stateOf(asking), textOf(asking.status.message)], ["input-required", "Which account?"]);
const answered = await read(send(b, "Savings", asking.id));
assert.deepEqual([stateOf(answered), answered.text], ["completed", "Savings owes nothing."]);
console.log("input");

if (!old) {
  const page = await b.listTasks(ListTasksRequest.fromJSON({ pageSize: 3 }));
  const rest = await a.listTasks(ListTasksRequest.fromJSON({ pageToken: page.nextPageToken }));
  const listed = [page, rest].flatMap((part) => ListTasksResponse.toJSON(part).tasks.map((task) => task.id));
  assert.deepEqual(listed, [asking.id, running.id, cut.id, streamed.id]);
  console.log("list");
}
process.exit(0); // the clients keep their cut streams open
