"""The options of a connection, their defaults and their validation."""

import os
import secrets
from collections.abc import Awaitable, Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TypeAlias

import grpc

from .. import proto as pb
from .._base import checks as check
from ..errors import InvalidArgument
from .card import Card, encode_card
from .identity import Identity
from .transport import check_address

DEFAULT_ADDRESS = "127.0.0.1:50051"

TokenSource: TypeAlias = Callable[[], str | Awaitable[str]]
"""Returns a JWT that stays valid for some time. A plain function runs in a thread."""


class Default(int):
    """The value of an option that the program has not set."""


_MAX_PENDING = Default(1024)


@dataclass(frozen=True, slots=True)
class Filter:
    """Selects the messages of one kind of address by their subject.

    Attributes:
        kind: `ga`, `gu`, `uw`, `pg`, `event`, `metric` or `tb`.
        subjects: Dotted patterns, in which `*` is one segment and a final `#` any number.
            No patterns match all subjects.
        fair: Use fair queuing, so that one busy sender cannot delay the others.
    """

    kind: str
    subjects: Sequence[str] = ()
    fair: bool = False


def encode_filters(filters: Iterable[Filter]) -> list[pb.TopicFilter]:
    """Checks the filters as far as the stream requires. The gateway checks their grammar."""
    code = "ERR_INVALID_FILTER"
    if not isinstance(filters, Iterable):
        raise InvalidArgument("filters must be a list of aether.Filter", code=code)
    encoded = []
    for item in filters:
        if not isinstance(item, Filter):
            raise InvalidArgument("filters must be a list of aether.Filter", code=code)
        encoded.append(
            pb.TopicFilter(
                topic_prefix=check.text("kind", item.kind, check.MAX_NAME, code=code),
                subjects=check.texts("subjects", item.subjects, check.MAX_ADDRESS, code),
                fair=bool(item.fair),
            )
        )
    return encoded


@dataclass(kw_only=True)
class Options:
    """The keyword arguments of `aether.connect`. Set at most one identity.

    The default identity is AETHER_IDENTITY, which `gateway run` sets. Durations are in seconds.

    Attributes:
        agent: An agent: `workspace/implementation/specifier`. Without a specifier it is a `worker`.
        unique_task: A named task: `workspace/implementation/specifier`.
        worker: A worker of the pool `tb::workspace::implementation`: `workspace/implementation`.
        user: A user id; see `window` and `workspace`.
        service: A service: `implementation/specifier`. Replicas without a specifier share their
            calls.
        bridge: A bridge: `implementation/specifier`.
        orchestrator: An orchestrator: `implementation/specifier`; see `profiles`.
        workflow_engine: The instance id of a subscriber of events.
        metrics_bridge: The instance id of a subscriber of metrics.
        identity: Any identity in the gateway's form, such as `ag::shop::billing::1`.
        window: A user's window. The default is random, so name it to receive its backlog later.
        workspace: A user's first workspace. The default is the credential's only workspace.
        profiles: The profiles that an orchestrator can launch; `*` means all.
        card: The card of an agent or a task, announced at each connect.
        addr: `host:port`, or several for failover. The default is AETHER_ADDR, then
            127.0.0.1:50051.
        token: A JWT, or a function that returns one for each session and each renewal. Without any
            credential, the client reads AETHER_TASK_TOKEN, then AETHER_TOKEN.
        api_key: An API key, in place of a token.
        task_token: The token of an on-demand launch.
        tls: For a private authority or a client certificate. The default is TLS except to loopback.
        allow_plaintext: Permits sending the credential and all messages unencrypted to a remote
            host.
        channel_options: Further arguments of the gRPC channel.
        filters: Limit the messages that the client receives by their subjects; see `Filter`.
        echo: Also deliver this client's own broadcasts.
        recover: After a reconnect, deliver the `uw`, `gu`, `ga` and `metric` messages that were
            missed. If the gateway cannot supply them all, the client reports a `Gap` with the
            reason `reconnected`. It is the default for a user and for an agent.
        durable: A durable pool keeps its jobs while it has no worker. By default, a worker makes
            its pool durable when it first asks for a job. With true it does so at the connect, and
            with false never.
        in_order: Keeps the order of messages across a retry. The client retries a failed message
            itself, with backoff, and handles no later one meanwhile. After 20 tries the message
            becomes a dead letter. A try during an outage of the gateway does not count, and
            broadcasts are not retried. Closing does not wait for a backoff; the next process begins
            with that message. It is rejected for a pool's worker, with `receive` or
            `explicit_acks`, and with a `concurrency` above 1.
        max_unacked: The number of unacknowledged messages at which delivery pauses.
        max_tasks: The number of tasks, other than calls, that the gateway assigns at once. It also
            bounds the running handlers of `Client.serve_tasks`.
        shared_buffer: The number of buffered broadcasts. A full buffer drops the oldest and reports
            a `Gap`.
        dedupe_window: The number of processed messages that the client remembers; 0 disables
            deduplication. The default is 65,536, or more if `max_unacked` requires it.
        max_pending: The number of sends in flight at which further sends wait; 1,024 by default.
            Unless you set it, only `pending_bytes` blocks a `post` while the gateway reports that
            its log is unavailable. The further posts wait in memory, in order.
        pending_bytes: The size of the sends in flight at which further sends wait.
        fail_fast: Raise `Throttled` at once instead of waiting and retrying.
        wait_for_log: Sends, requests and replies wait while the gateway's log is unavailable, as a
            `post` does. They keep their order, and are stored once. The wait ends at a send's
            `timeout`, or after two minutes without one. Otherwise, or with `fail_fast`, a send
            fails within 6 s. It is the default of a client that has a handler of messages, tasks
            or calls, unless it is a user's.
        connect_timeout: Limits each connection attempt, and the first connection with all its
            attempts.
        wait_for_identity: How long the first connection waits for an identity that another session
            holds.
        proof_of_life: Lets the gateway end a worker's session when its whole process is frozen for
            about 20 s. A blocked event loop does not count. Turn it off if native code holds the
            GIL for that long.
        min_backoff: The first pause between attempts to reconnect.
        max_backoff: The longest pause between attempts to reconnect.
        close_timeout: How long closing waits for handlers and pending sends, and SIGTERM for
            claimed tasks.
        name: Shown to operators beside the SDK's name, such as `billing-agent/1.4`.
    """

    agent: str | None = None
    unique_task: str | None = None
    worker: str | None = None
    user: str | None = None
    service: str | None = None
    bridge: str | None = None
    orchestrator: str | None = None
    workflow_engine: str | None = None
    metrics_bridge: str | None = None
    identity: str | None = None

    window: str | None = None
    workspace: str = ""
    profiles: Sequence[str] = ()
    card: Card | None = None

    addr: str | Sequence[str] | None = None
    token: str | TokenSource | None = field(default=None, repr=False)
    api_key: str | None = field(default=None, repr=False)
    task_token: str | None = field(default=None, repr=False)
    tls: grpc.ChannelCredentials | None = None
    allow_plaintext: bool = False
    channel_options: Sequence[tuple[str, str | int]] = ()

    filters: Sequence[Filter] = ()
    echo: bool = False
    recover: bool | None = None
    durable: bool | None = None
    in_order: bool = False
    max_unacked: int = 256
    max_tasks: int = 16
    shared_buffer: int = 1024
    dedupe_window: int | None = None
    max_pending: int = _MAX_PENDING
    pending_bytes: int = 16 << 20
    fail_fast: bool = False
    wait_for_log: bool | None = None

    connect_timeout: float = 10
    wait_for_identity: float = 0
    proof_of_life: bool = True
    min_backoff: float = 0.2
    max_backoff: float = 10
    close_timeout: float = 30
    name: str = ""


def resolve_identity(options: Options) -> Identity:
    """Returns the one identity that the options name."""
    paths = {
        "ag": options.agent,
        "tu": options.unique_task,
        "ta": options.worker,
        "sv": options.service,
        "br": options.bridge,
        "orc": options.orchestrator,
        "wfe": options.workflow_engine,
        "metrics": options.metrics_bridge,
    }
    found = [Identity.from_path(kind, path) for kind, path in paths.items() if path is not None]
    if options.identity is not None:
        found.append(Identity.parse(options.identity))
    if options.user is not None:
        window = f"py-{secrets.token_hex(6)}" if options.window is None else options.window
        found.append(
            Identity.of("us", check.texts("user", (options.user, window), check.MAX_ADDRESS))
        )
    if not found and (launched := os.environ.get("AETHER_IDENTITY")):
        found.append(Identity.parse(launched))
    if len(found) != 1:
        hint = "" if found else ", or start the program with `gateway run`"
        raise InvalidArgument(f'set exactly one identity, such as agent="shop/billing/1"{hint}')
    identity = found[0]
    for name, misplaced, owner in (
        ("window", options.window is not None and options.user is None, "user="),
        ("workspace", options.workspace and identity.kind != "us", "a user"),
        ("profiles", options.profiles and identity.kind != "orc", "an orchestrator"),
        ("durable", options.durable and identity.kind != "ta", "a pool worker"),
    ):
        if misplaced:
            raise InvalidArgument(f"{name} is an option for {owner}, not for {identity}")
    if options.in_order and identity.kind == "ta":
        raise InvalidArgument("in_order is not for pool workers, because they share their jobs")
    return identity


def resolve_addresses(options: Options) -> list[str]:
    """Returns the gateways in the order in which the client tries them."""
    given = options.addr
    if given is None:
        given = os.environ.get("AETHER_ADDR") or DEFAULT_ADDRESS
    if isinstance(given, str):
        given = [address.strip() for address in given.split(",")]
    addresses = check.texts("addr", given, check.MAX_ADDRESS)
    if not addresses:
        raise InvalidArgument("addr is empty")
    return [check_address(address) for address in addresses]


def resolve_transport(options: Options) -> Options:
    """Applies AETHER_CA or AETHER_PLAINTEXT to the gateway of the environment."""
    if options.addr is not None or options.tls is not None or options.allow_plaintext:
        return options
    if authority := os.environ.get("AETHER_CA"):
        try:
            return replace(options, tls=grpc.ssl_channel_credentials(Path(authority).read_bytes()))
        except OSError as error:
            raise InvalidArgument(f"AETHER_CA cannot be read: {error}") from error
    return replace(options, allow_plaintext=os.environ.get("AETHER_PLAINTEXT") == "true")


def validate(options: Options) -> None:
    """Checks the options that no `resolve` function covers."""
    check.text("workspace", options.workspace, check.MAX_ADDRESS)
    check.text("name", options.name, check.MAX_NAME)
    check.texts("profiles", options.profiles, check.MAX_NAME)
    encode_card(options.card)
    check.integer("max_unacked", options.max_unacked, 1, 1 << 20)
    check.integer("max_tasks", options.max_tasks, 1, 1024)
    check.integer("shared_buffer", options.shared_buffer, 1, 1 << 20)
    check.integer("dedupe_window", options.dedupe_window or 0, 0, check.MAX_INT32)
    # The gateway remembers 4,096 ids per sender and address, so more could not be retried safely.
    check.integer("max_pending", options.max_pending, 1, 4096)
    check.integer("pending_bytes", options.pending_bytes, 1, check.MAX_INT32)
    check.seconds("connect_timeout", options.connect_timeout)
    check.seconds("max_backoff", options.max_backoff)
    check.seconds("min_backoff", options.min_backoff, options.max_backoff)
    check.number("wait_for_identity", options.wait_for_identity, check.MAX_SECONDS)
    check.number("close_timeout", options.close_timeout, check.MAX_SECONDS)
    if options.tls is not None and not isinstance(options.tls, grpc.ChannelCredentials):
        raise InvalidArgument("tls must be the result of grpc.ssl_channel_credentials()")
