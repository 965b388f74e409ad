// A page that uses the SDK as any page would, and tells the test what happens.
//
// What it has received stands in the list on the page and in sessionStorage, as a
// page would keep it over a reload: a message that is lost or comes twice shows.

import { connect } from '@aether-gateway/sdk';

const kept = JSON.parse(sessionStorage.getItem('kept') ?? '[]');
const told = { arrivals: [], states: [], gaps: [], signals: [], credentials: [], progress: [], workspaces: [] };
let session;

function show(text) {
  document.querySelector('#messages').append(Object.assign(document.createElement('li'), { textContent: text }));
}

function keep(m) {
  if (kept.some((k) => k.id === m.id && k.source === m.source)) {
    told.repeats = (told.repeats ?? 0) + 1; // came before a reload, and was not acknowledged
    return;
  }
  const { source, topic, id, subject, metadata, workspace, redelivered } = m;
  kept.push({ source, topic, id, subject, metadata, workspace, redelivered, text: m.text(), at: performance.now() });
  sessionStorage.setItem('kept', JSON.stringify(kept));
  show(m.text());
}

// What arrives on the stream, in its order: "heartbeat" or "frame". A frame of grpc-web
// begins with a byte of flags and its length; a heartbeat is a message of field 102.
const plainFetch = globalThis.fetch;
globalThis.fetch = async (...args) => {
  const response = await plainFetch(...args);
  if (!String(args[0]?.url ?? args[0]).endsWith('/Subscribe') || !response.body) return response;
  let rest = [];
  const watched = response.body.pipeThrough(new TransformStream({
    transform(chunk, out) {
      out.enqueue(chunk);
      rest.push(...chunk);
      for (;;) {
        const length = rest.length < 5 ? Infinity : (rest[1] << 24) | (rest[2] << 16) | (rest[3] << 8) | rest[4];
        if (rest.length < 5 + length) return;
        const [first, second] = rest.slice(5);
        told.arrivals.push(first === 0xb2 && second === 0x06 ? 'heartbeat' : 'frame');
        rest = rest.slice(5 + length);
      }
    },
  }));
  return new Response(watched, { status: response.status, statusText: response.statusText, headers: response.headers });
};

/** Errors cross to the test as values: it looks at their code. */
async function outcome(promise) {
  try {
    return { value: await promise };
  } catch (e) {
    return { code: e.code ?? String(e), message: e.message, retryable: e.retryable, details: e.details };
  }
}

globalThis.page = {
  kept,
  told,
  /** Options as of connect; without a token the test is asked for one (it exposes freshToken). */
  async connect(options) {
    const o = options.token ? options : { ...options, tokenProvider: ({ reason }) => globalThis.freshToken(reason) };
    const result = await outcome(connect(o));
    if (result.code) return result;
    session = result.value;
    session.on('message', keep);
    session.on('state', (s) => told.states.push({ state: s.state, resumed: s.resumed, error: s.error && `${s.error.code}: ${s.error.message}` }));
    session.on('gap', (g) => told.gaps.push({ ...g }));
    session.on('signal', (s) => told.signals.push(s.code));
    session.on('credential', (c) => told.credentials.push(c.state));
    session.on('progress', (p) => told.progress.push({ taskId: p.taskId, completion: p.completion, summary: p.summary }));
    session.on('workspace', (w) => told.workspaces.push(w.workspace));
    return { address: session.address, sessionId: session.sessionId, windowId: session.windowId };
  },
  state: () => session?.state,
  sessionId: () => session?.sessionId,
  send: (to, text, options) => outcome(session.send(to, text, options)),
  switchWorkspace: (workspace) => outcome(session.switchWorkspace(workspace)),
  /** Answers the user's open questions, and attaches a small file. */
  async replyWithFile(text, name) {
    for await (const question of session.questions()) await question.reply(text, { files: [new File(['a'], name)] });
  },
  close: () => outcome(session.close()),
};
for (const m of kept) show(m.text);
