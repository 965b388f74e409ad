"""The conformance suite's driver of the Python SDK. frame.go describes the frames."""

import asyncio
import dataclasses
import itertools
import json
import os
import sys
import traceback
import uuid
from datetime import UTC, datetime

import aether
from aether import notices


class Frame(dict):
    """A command. A missing field is an empty string."""

    def __getattr__(self, name):
        value = self.get(name, "")
        return value.replace("\ufffd", "\udcff") if isinstance(value, str) else value

    def options(self, **names):
        """Returns keyword arguments for the fields that are set."""
        return {option: getattr(self, field) for option, field in names.items() if field in self}

    def report_options(self):
        return self.options(state="status", summary="text", completion="completion")

    def call_options(self):
        options = self.options(context_id="context", key="key", attempts="attempt")
        options |= self.options(when_busy="whenBusy", end_user="endUser")
        options |= self.options(replaces="replaces", last_seen="lastSeen")
        return options | {"deadline": self.deadlineMs / 1000 if self.deadlineMs else None}


def emit(**frame):
    print(json.dumps(frame), flush=True)


@dataclasses.dataclass
class Run:
    """A run of a handler or token source."""

    subject: aether.Message | aether.Call | aether.TaskRun | None
    finish: asyncio.Future

    async def execute(self, f):
        match f.op:
            case "finish":
                if not self.finish.done():
                    self.finish.set_result(f)
            case "nack":
                self.subject.nack(f.reason)
            case "reply":
                await self.subject.reply(f.text)
            case "write":
                units = [bytes([byte]) for byte in f.text.encode()[: f.units]] if f.units else []
                for piece in f.texts or units or [f.text]:
                    await self.subject.write(piece, name=f.name)
            case "report":
                await self.subject.report(**f.report_options())
            case "failTask":
                await self.subject.fail(f.reason)
            case "writeJSON":
                await self.subject.write_data(f.data, name=f.name, media_type="application/json")
            case "history":
                return transcript(await self.subject.history(finished=bool(f.finished)))
            case _:
                raise NotImplementedError(f.op)
        return None


@dataclasses.dataclass
class Record:
    text: str


@dataclasses.dataclass
class WiderRecord:
    text: str
    currency: str


async def use_schedules(call: aether.Call, f: Frame) -> str:
    def describe(x: aether.Schedule) -> str:
        return f"({x.text} {round(x.next.timestamp() * 1000)} {x.cron} {x.timezone} {x.context_id})"

    if f.op == "schedules":
        return f"[{''.join(map(describe, await call.schedules()))}]"
    if f.op == "unschedule":
        return json.dumps(await call.unschedule(f.name))
    at = datetime.fromtimestamp(f.startAtMs / 1000, UTC) if f.startAtMs else None
    options = f.options(name="name", cron="kind", timezone="subject")
    return describe(await call.schedule(f.text, at=at, **options))


class ScriptError(Exception):
    """The error of the action "raise"."""


class Peer:
    """One client with its handlers."""

    def __init__(self, name):
        self.name = name
        self.answers = {}
        self.runs = {}
        self.handles = itertools.count(1)

    async def connect(self, f):
        options = f.options(
            workspace="workspace",
            token="token",
            task_token="taskToken",
            durable="durable",
            max_tasks="maxTasks",
            in_order="inOrder",
        )
        options["connect_timeout"] = 600  # The scenario bounds the wait.
        if f.tokenSource:
            options["token"] = self.on_token
        if f.identity.startswith("orc::"):
            options["profiles"] = f.identity.split("::")[2:]
        self.client = await aether.connect(identity=f.identity, addr=f.addrs, **options)
        self.client.on_notice(self.on_notice)
        handling = f.options(concurrency="concurrency", unordered="unordered")
        handling |= f.options(explicit_acks="explicitAcks")
        try:
            self.client.on_message(self.on_message, **handling)
        except aether.InvalidArgument:
            await self.client.close()
            raise
        if f.taskHandler:
            self.client.serve_tasks(self.run_task)
        return {"source": self.client.address}

    def emit(self, event, **fields):
        emit(client=self.name, event=event, **fields)

    async def wait(self, subject, event, /, **fields):
        """Announces a run, and returns its `finish` command."""
        handle = next(self.handles)
        run = self.runs[handle] = Run(subject, asyncio.get_running_loop().create_future())
        self.emit(event, handle=handle, **fields)
        try:
            end = await asyncio.shield(run.finish)
            for text in end.texts:
                await self.client.post(end.to, text)
            return end
        except asyncio.CancelledError:
            self.emit("cancelled", handle=handle)
            if fields.get("text") == "stubborn":
                return await run.finish
            raise

    async def on_token(self):
        return (await self.wait(None, "token")).text

    async def relay(self, text):
        """Performs the next operation of a relayed text, and returns whether it has one."""
        op, _, rest = text.partition(",")
        client, rest = self.client, "relay:" + rest
        match op:
            case "relay:send":
                await client.send(client.address, rest)
            case "relay:createTask":
                await client.tasks.create(payload=rest, target=client.address)
            case "relay:call":
                await client.call(client.address, rest)
            case _:
                return False
        return True

    async def create_tasks(self, text: str, work: str) -> None:
        """Creates the tasks of a text for the work with a key, and waits for `finish`."""
        listed = text.removeprefix("tasks:").replace("{work}", work)
        results = []
        for request in json.loads(listed.replace("{clock}", str(uuid.uuid4()))):
            try:
                results.append((await self.execute_task(Frame(request, op="createTask")))["task"])
            except aether.AetherError as error:
                results.append(error.code)
        fail(await self.wait(None, "created", texts=results))

    async def create_tasks_of_call(self, call: aether.Call) -> None:
        """Creates them in the handler, and then in a step with two tries."""

        async def in_step() -> None:
            await self.create_tasks(call.text, call.step_key)

        await self.create_tasks(call.text, call.id)
        await call.step(aether.StepOptions("create", attempts=2, backoff=0.001), in_step)

    async def run_task(self, task: aether.TaskRun) -> object:
        match task.type:
            case "echo":
                return task.json()
            case "noJSON":
                return {"ids": {1, 2}}
        return await self.on_task(task)

    async def on_task(self, task):
        if task.payload.startswith(b"tasks:"):
            await self.create_tasks(task.payload.decode(), task.id)
            return
        if await self.relay(task.payload.decode()):
            return
        fields = {
            "task": task.id,
            "kind": task.type,
            "workspace": task.workspace,
            "roles": task.roles,
        }
        fields |= {"text": task.payload.decode(), "metadata": task.metadata, "source": task.creator}
        fields |= {"attempt": task.attempt, "lastReport": summary_of(task.last_report)}
        fail(await self.wait(task, "task", **fields))

    async def on_message(self, m):
        if m.text.startswith("tasks:"):
            await self.create_tasks(m.text, m.key)
            return
        if await self.relay(m.text):
            return
        fields = {"source": m.source, "to": m.topic, "key": m.id, "text": m.text, "roles": m.roles}
        fields |= {"subject": m.subject, "metadata": m.metadata, "attempt": m.attempt}
        if m.subject == "keyed":
            fields["name"] = m.key
        if not m.text.startswith("hold"):
            self.emit("message", **fields)
            return
        fail(await self.wait(m, "message", **fields))

    async def on_call(self, call):
        if call.text.startswith("tasks:"):
            await self.create_tasks_of_call(call)
            return
        if await self.relay(call.text):
            return
        fields = {"task": call.id, "source": call.caller, "text": call.text, "roles": call.roles}
        fields |= {"context": call.context_id, "attempt": call.attempt, "resumed": call.resumed}
        end = await self.wait(call, "call", **fields)
        if end.outcome == "ask":
            raise call.needs_input(end.text)
        fail(end)

    async def on_script(self, call):
        fields = {"parent": call.parent_id, "user": call.user, "endUser": call.end_user}
        self.emit("run", task=call.id, attempt=call.attempt, **fields)
        await self.perform(call, self.code or call.json() or [])

    async def perform(self, call, script):
        for f in map(Frame, script):
            if text := await self.act(call, f):
                await call.write(text)

    async def act(self, call, f):
        """Performs one action of a script, and returns the text to write."""
        match f.op:
            case "write":
                return f.text
            case "hold":
                return fail(await self.wait(call, "hold", task=call.id, text=f.text))
            case "raise":
                raise ScriptError(f.text)
            case "compensate" | "cleanUp":
                caught = Exception if f.op == "cleanUp" else (ScriptError, aether.StepFailed)
                try:
                    return await self.perform(call, f.script)
                except caught:
                    await self.perform(call, f.next)
                    raise
            case "limit":
                async with call.timeout(f.delayMs / 1000):
                    return await self.perform(call, f.script)
            case "version":
                return str(call.version)
            case "step" if f.kind:
                function = {"record": self.record, "widerRecord": self.wider_record}[f.kind]
                return (await call.step(f.name, function, call, f)).text
            case "step":
                return await call.step(f.name, self.step, call, f)
            case "ask":
                data = json.loads(f.data or "null")
                options = f.options(choices="texts", approvers="approvers", key="key")
                options["timeout"] = f.delayMs / 1000 if f.delayMs else None
                return (await call.ask(f.text, data=data, **options)).text
            case "sleep":
                return await call.sleep(f.delayMs / 1000, key=f.key)
            case "call":
                return await self.call_from(call, f)
            case "receive":
                return await self.receive_body(call, f)
            case "trigger":
                return origin(call.trigger)
            case "messages":
                messages = await call.messages(wait=f.kind == "wait")
                return f"[{','.join(m.text + origin(m.trigger) for m in messages)}]"
            case "send":
                try:
                    return await call.send(f.to, f.text, key=f.key, subject=f.subject)
                except (aether.PermissionDenied, aether.InvalidArgument, aether.NotFound) as error:
                    return error.code
            case "schedule" | "schedules" | "unschedule":
                try:
                    return await use_schedules(call, f)
                except (aether.PermissionDenied, aether.InvalidArgument) as error:
                    return error.code
            case "report":
                return await call.report(f.completion, f.text)
            case "remember":
                value = (await call.state.get(f.key) or b"").decode() + f.text
                await self.perform(call, f.script)
                await call.state.put(f.key, value)
                return value
            case _:
                raise NotImplementedError(f.op)

    async def step(self, call, f):
        self.emit("effect", task=call.id, name=f.name, key=call.step_key)
        await self.perform(call, f.script)
        return f.text

    async def record(self, call, f) -> Record:
        return Record(await self.step(call, f))

    async def wider_record(self, call, f) -> WiderRecord:
        return WiderRecord(await self.step(call, f), "EUR")

    async def receive_body(self, call, f):
        callback = await call.callback(f.name, repeats=f.kind == "repeats")
        self.emit("callback", text=callback.url)
        try:
            return (await callback.wait(f.delayMs / 1000 if f.delayMs else None)).text
        except TimeoutError:
            return "expired"

    async def call_from(self, call, f):
        if f.kind == "plain":
            return await (await self.client.call(f.to, f.text, **f.call_options())).text()
        if f.kind == "afterEnd":
            await call.call(f.to, f.text, after_end=True)
            return ""
        relay, detached = f.kind == "relay", f.kind == "detached"
        answer = await call.call(f.to, f.text, relay=relay, detached=detached, **f.call_options())
        for message in f.texts or ():
            await answer.send(message)
        text = "" if detached else await answer.text()
        return "" if relay else text

    async def on_notice(self, n):
        match n:
            case notices.Connected(session) if session.resumed:
                self.emit("resumed")
            case notices.Disconnected():
                self.emit("disconnected")
            case notices.DeadLettered():
                fields = {"key": n.message_id, "to": n.topic, "kind": n.reason}
                fields |= {"attempt": n.attempts, "reason": n.last_error, "source": n.failed_by}
                self.emit("deadLetter", **fields)
            case notices.Progressed(p):
                fields = {"task": p.task_id, "status": p.state, "text": p.summary}
                self.emit("progress", completion=p.completion, source=p.source, **fields)
            case notices.TaskAssigned():
                fields = {"task": n.id, "text": n.payload.decode(), "metadata": n.metadata}
                self.emit("assigned", attempt=n.attempt, **fields)
            case notices.TaskInherited(task, status):
                self.emit("inherited", task=task.id, status=status)
            case notices.TaskChanged():
                self.emit("changed", task=n.id, status=n.status, text=summary_of(n.progress))
            case notices.LaunchAssigned():
                self.emit("launch", identity=n.identity, taskToken=n.token)

    async def execute(self, f):
        if f.handle:
            return await self.runs[f.handle].execute(f)
        if f.op == "connect":
            return await self.connect(f)
        client = self.client
        match f.op:
            case "close":
                await client.close(f.get("delayMs", 3_600_000) / 1000)
            case "abort":
                await client.close(0)

            case "send":
                options = f.options(subject="subject", metadata="metadata", message_id="key")
                r = await client.send(f.to, f.text, track="first" if f.track else None, **options)
                result = {"key": r.message_id, "outcome": r.outcome, "duplicate": r.duplicate}
                return result | {"noConsumers": r.no_consumers}
            case "sendAll":
                await asyncio.gather(*[await client.submit(f.to, text) for text in f.texts])
            case "request":
                options = {"track": "first", "track_timeout": 3600} if f.track else {}
                if f.key or f.kind == "emptyKey":
                    options["request_key"] = f.key or ""
                options |= f.options(message_id="name")
                reply = await client.request(f.to, f.text, **options)
                return {"text": reply.text, "source": reply.source}
            case "setFilter":
                await client.set_filters([aether.Filter(f.kind, f.texts)])

            case "serve":
                options = f.options(
                    resumable="resumable", messages="messages", when_busy="whenBusy"
                )
                options |= f.options(version="number")
                options |= f.options(oldest="oldest", on_error="onError")
                self.code = f.script
                handler = self.on_script if f.scripted else self.on_call
                client.serve(handler, concurrency=f.concurrency, **options)
            case "call":
                return self.keep(await client.call(f.to, f.text, **f.call_options()))
            case "attach":
                options = f.options(after="number", end_user="endUser")
                return self.keep(await client.attach(f.task, **options))
            case "read":
                return await self.read(self.answers[f.task], f.number)
            case "sendToCall":
                await self.answers[f.task].send(f.text)
            case "answer":
                await self.answers[f.task].reply(f.text, **f.options(question="number"))
            case "cancelCall":
                await self.answers[f.task].cancel()
            case _:
                return await self.execute_conversation(f)
        return None

    async def execute_conversation(self, f):
        client, scope = self.client, f.options(workspace="workspace", end_user="endUser")
        match f.op:
            case "conversation":
                calls = client.conversation(f.context, **scope)
                return transcript([message async for call in calls for message in call.messages])
            case "conversations":
                return {"texts": [summary(c) async for c in client.conversations(**scope)]}
            case "renameConversation":
                await client.rename_conversation(f.context, f.text, **scope)
            case "deleteConversation":
                await client.delete_conversation(f.context, **scope)
            case "questions":
                texts = []
                async for q in client.questions(**scope):
                    data = "" if q.data is None else json.dumps(q.data, separators=(",", ":"))
                    texts.append(f"{q.text}|{data}|{','.join(q.choices)}")
                    if f.text:
                        await q.reply(f.text)
                return {"texts": texts}
            case _:
                return await self.execute_task(f)
        return None

    async def execute_task(self, f):
        tasks, attempt = self.client.tasks, f.options(attempt="attempt")
        match f.op:
            case "createTask":
                options = f.options(target="to", pool="pool", type="kind", metadata="metadata")
                options |= f.options(key="key", attempts="attempt")
                options |= f.options(viewer="viewer", notify="notify", watchers="watchers")
                if f.startAtMs:
                    options["start_at"] = datetime.fromtimestamp(f.startAtMs / 1000, UTC)
                timeout = f.reportTimeoutMs / 1000 if f.reportTimeoutMs else None
                return {"task": await tasks.create(f.text, report_timeout=timeout, **options)}
            case "createTasks":
                creations = [tasks.create(f.text, pool=f.pool) for _ in range(f.number)]
                return {"texts": await asyncio.gather(*creations)}
            case "getTask":
                return task_result(await tasks.get(f.task))
            case "lastReport":
                return {"lastReport": summary_of((await tasks.get(f.task)).last_report)}
            case "listTasks":
                listed = tasks.list(**f.options(include_viewed="includeViewed"))
                return {"texts": [task.id async for task in listed]}
            case "waitTask":
                return ends_of([await tasks.wait(f.task)])
            case "waitTasks":
                return ends_of(await tasks.wait_all(f.texts or []))
            case "listResults":
                return ends_of([task async for task in tasks.list()])
            case "followTask":
                await tasks.follow(f.task)
            case "claimTask":
                return task_result(await tasks.claim(f.task))
            case "completeTask":
                result = json.loads(f.text or "null")
                return task_result(await tasks.complete(f.task, result=result, **attempt))
            case "failTask":
                return task_result(await tasks.fail(f.task, f.reason, **attempt))
            case "cancelTask":
                return task_result(await tasks.cancel(f.task, f.reason))
            case "pauseTask":
                return task_result(await tasks.pause(f.task, f.reason))
            case "resumeTask":
                return task_result(await tasks.resume(f.task))
            case "report":
                await self.client.report(task_id=f.task, **attempt, **f.report_options())
            case _:
                return await self.execute_state(f)
        return None

    async def execute_state(self, f):
        keys, checkpoints = self.client.keys(**f.options(user="user")), self.client.checkpoints
        match f.op:
            case "get":
                return {"text": (await keys.get(f.key)).decode()}
            case "put":
                await keys.put(f.key, f.text)
            case "putIfAbsent":
                return {"applied": await keys.put_if_absent(f.key, f.text)}
            case "swap":
                return {"applied": (await keys.compare_and_swap(f.key, f.old, f.text))[0]}
            case "add":
                return {"number": await keys.add(f.key, f.number)}
            case "delete":
                await keys.delete(f.key)
            case "list":
                return {"texts": [f"{k}={v.decode()}" async for k, v in keys.items(f.key)]}
            case "saveCheckpoint":
                await checkpoints.save(f.key, f.text)
            case "loadCheckpoint":
                saved = await checkpoints.load(f.key)
                return saved and {"text": saved.data.decode(), "applied": True}
            case "deleteCheckpoint":
                await checkpoints.delete(f.key)
            case "listCheckpoints":
                return {"texts": await checkpoints.keys(f.key)}
            case _:
                raise NotImplementedError(f.op)
        return None

    def keep(self, answer):
        self.answers[answer.id] = answer
        return {"task": answer.id}

    async def read(self, answer, until):
        async for e in answer:
            fields = {"task": answer.id, "number": e.seq, "kind": e.kind, "name": e.name}
            fields["held"] = e.held
            self.emit("output", text=e.text, data="" if e.text else e.data.decode(), **fields)
            if e.seq == until:
                return None
        return {"text": await answer.text()}


def fail(end):
    """Ends a handler as its `finish` command says."""
    if end.delayMs:
        raise aether.RetryAfter(end.delayMs / 1000, end.reason)
    if end.outcome == "wrappedDrop":
        raise aether.Drop from RuntimeError(end.reason)
    if end.outcome == "unhandled":
        raise aether.Unhandled(end.reason)
    if end.outcome == "deadLetter":
        raise aether.DeadLetter(end.reason)
    errors = {"drop": aether.Drop, "fail": RuntimeError, "panic": BaseException, "exit": SystemExit}
    if end.outcome in errors:
        raise errors[end.outcome](end.reason)


def ends_of(tasks: list[aether.TaskInfo]) -> dict[str, list[str]]:
    def result_of(task: aether.TaskInfo) -> str:
        try:
            result = task.result
        except aether.AetherError as error:
            return error.code
        compact = json.dumps(result, ensure_ascii=False, separators=(",", ":"))
        return "" if result is None else compact

    return {"texts": [f"{task.status} {result_of(task)}" for task in tasks]}


def task_result(info):
    result = {"status": info.status, "attempt": info.attempt, "reason": info.reason}
    result |= {"viewer": info.viewer, "notify": info.notify, "watchers": info.watchers or None}
    result |= {"startAtMs": info.start_at and round(info.start_at.timestamp() * 1000)}
    return result | {"queueReason": info.queue_reason, "held": info.held}


def summary_of(report):
    return report.summary if report else ""


def summary(c):
    return "|".join((c.context_id, c.title, c.target, c.question.text if c.question else ""))


def origin(trigger: aether.Trigger | None) -> str:
    if not trigger or not trigger.time:
        return ""
    at_ms = round(trigger.time.timestamp() * 1000)
    return f"({trigger.name} {trigger.source} {trigger.subject} {trigger.id} {at_ms})"


def transcript(messages):
    return {"texts": [f"{'unread' if m.unread else m.role}:{m.text}" for m in messages]}


async def run(peer, f):
    try:
        result = await peer.execute(f) or {}
    except aether.AetherError as error:
        result = {"code": error.code, "reason": error.message}
    except Exception:
        result = {"code": "untyped", "reason": traceback.format_exc()}
    emit(id=f.id, **result)


async def main():
    lines = asyncio.StreamReader(limit=64 << 20)
    loop = asyncio.get_running_loop()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    peers = {}
    async with asyncio.TaskGroup() as commands:
        async for line in lines:
            f = Frame(json.loads(line))
            f["text"] = f.text * (f.repeat or 1)
            commands.create_task(run(peers.setdefault(f.client, Peer(f.client)), f))
        os._exit(0)  # Commands of a failed scenario may wait for ever.


asyncio.run(main())
