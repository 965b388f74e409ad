"""Keeps a client connected: one session after another, on any of its gateways."""

import asyncio
import contextlib
import logging
import platform
import sys
import time
import uuid
from collections.abc import Callable
from typing import Any, TypeAlias

from .. import notices
from .. import proto as pb
from .._base import exits, fork
from .._base.posts import PostSet
from .._base.time import Passes
from .._version import __version__
from ..errors import AetherError, Closed, Unauthenticated, Unavailable, Unsupported
from . import options as _options
from . import status
from .card import encode_card
from .credentials import Credentials
from .link import Link
from .liveness import ProofOfLife
from .notifier import Notifier
from .retry import ReconnectPolicy
from .room import Room
from .session import EXTENSIONS, OPTIONAL_EXTENSIONS, Session
from .transport import Endpoint

log = logging.getLogger("aether")

_QUIET_RENEWAL_AFTER = 1.0
"""How long a session must have lasted for the client to replace its expired token at once."""

Route: TypeAlias = Callable[[Link, Any], None]


class Part:
    """A feature whose state spans sessions. The hooks run on the loop and must not block."""

    def introduce(self, init: pb.InitConnection) -> None:
        """Adds to the first frame of a stream."""

    def forget_history(self) -> None:
        """The next session's store has another history, so a restore may have undone work."""

    def attach(self, link: Link) -> None:
        """A session begins."""

    def detach(self) -> None:
        """The session has ended."""

    def outgoing(self, link: Link) -> list[bytes]:
        """Returns the encoded frames that are due."""
        return []

    def rejected(self, request_id: str, error: AetherError) -> bool:
        """Takes a rejection, or returns False if it is for another part."""
        return False

    def finish(self, reason: AetherError) -> None:
        """The client has ended, and no session follows."""


class Connection:
    """Opens sessions, and routes their frames to the parts."""

    session: Session
    """The current session, or the last one while the client reconnects."""

    def __init__(self, options: _options.Options) -> None:
        fork.check()
        _options.validate(options)
        self.loop = asyncio.get_running_loop()
        self.passes = Passes(self.loop)
        self.options = _options.resolve_transport(options)
        self.identity = _options.resolve_identity(options)
        self.credentials = Credentials(options)
        self.presented: dict[str, str] = {}
        """The credentials that the gateway accepted last."""
        self.workspace = self.identity.workspace or options.workspace
        self.notifier = Notifier()
        self.room = Room()
        self.loose_posts = PostSet()
        """The posts that no handler has made."""
        self.waits_for_log = bool(options.wait_for_log)
        gets_broadcasts = self.identity.kind in ("us", "ag")
        self.recovers = gets_broadcasts if options.recover is None else options.recover
        self.warned_of_completion = False
        self.empty_options: set[tuple[str, str]] = set()
        """The methods and options of whose empty value the client has warned."""
        self.parts: list[Part] = []
        self.routes: dict[str, Route] = {"signal": Link.obey, "error": self._on_error}
        """The handlers of downstream frames, by the name of the payload."""
        self.link: Link | None = None
        self.error: AetherError | None = None
        """The permanent failure that ended the client."""
        self.done = asyncio.Event()
        self._addresses = _options.resolve_addresses(options)
        self._position = 0
        self._history = ""
        self._instance = str(uuid.uuid4())
        self._policy = ReconnectPolicy(options, self.credentials.renewable)
        self._changed = asyncio.Event()
        self._leaving = False
        self._reconnecting = False
        self._supervisor: asyncio.Task[None] | None = None

    async def start(self) -> None:
        """Opens the first session."""
        limit = max(self.options.connect_timeout, self.options.wait_for_identity)
        error: AetherError = Unavailable(f"no response within {limit:g} s", retryable=True)
        try:
            async with asyncio.timeout(limit):
                while True:
                    try:
                        link = await self._open(None)
                        break
                    except AetherError as failure:
                        error = failure
                    await self._back_off(error)
        except TimeoutError:
            error.message += f" (tried {', '.join(self._addresses)} for {limit:g} s)"
            raise error from None
        fork.connections.add(self)
        self._begin(link)
        self._supervisor = asyncio.create_task(self._supervise(link), name="aether-connection")

    def note_handler(self) -> None:
        """Makes sends wait for the log, because a handler that fails repeats its work.

        A user is waiting for the outcome, and should see the error.
        """
        if self.options.wait_for_log is None and self.identity.kind != "us":
            self.waits_for_log = True

    def connected(self) -> Link:
        """Returns the current link. It raises between two sessions."""
        self.check_open()
        if self.link is None or self.link.ended.done():
            raise Unavailable("the client is reconnecting", retryable=True)
        return self.link

    async def usable_link(self) -> Link:
        """Returns the current link, or waits for the next one."""
        while True:
            self.check_open()
            link = self.link
            if link is not None and not link.ended.done() and not link.draining:
                return link
            await self._changed.wait()

    def is_interruption(self, error: BaseException) -> bool:
        """Whether an exception ends a handler together with the client, and is not its failure.

        A handler can also raise these exceptions by itself, or cancel its own task.
        """
        if fork.inherited or self.loop.is_closed() or exits.is_signal(error):
            return True
        # A loop that shuts down cancels all tasks, and so the supervisor.
        supervisor = self._supervisor
        ending = supervisor is None or supervisor.done() or supervisor.cancelling() > 0
        return ending and isinstance(error, asyncio.CancelledError)

    def check_open(self) -> None:
        fork.check()
        if self.done.is_set():
            raise self.end_reason()

    def end_reason(self) -> AetherError:
        return self.error._copy() if self.error else Closed("the client is closed")

    def leave(self) -> None:
        """Ends the client with a clean disconnect, if it has a session."""
        if self.link is None:
            self.abort()
        else:
            self._leaving = True
            self.link.half_close()

    def abort(self, error: AetherError | None = None) -> None:
        """Ends the client at once."""
        if self._leaving and self.link is None:
            return
        self._leaving = True
        self.error = self.error or error
        if self.link is not None:
            self.link.fail(self.end_reason())
        elif self._reconnecting and self._supervisor is not None:
            self._supervisor.cancel()

    def dispatch(self, link: Link, frame: pb.DownstreamMessage) -> None:
        kind = frame.WhichOneof("payload") or ""
        payload = getattr(frame, kind, None)
        if route := self.routes.get(kind):
            route(link, payload)
            return
        request_id = getattr(payload, "request_id", "") or getattr(payload, "client_request_id", "")
        if not link.resolve(request_id or kind, payload) and kind != "heartbeat":
            self.notifier.put(notices.Frame(frame))

    def outgoing(self, link: Link) -> list[bytes]:
        return [frame for part in self.parts for frame in part.outgoing(link)]

    def _on_error(self, link: Link, response: pb.ErrorResponse) -> None:
        error, request_id = link.observe(status.from_response(response)), response.request_id
        # The rejection of a frame without a request id names the kind of frame.
        if link.reject(request_id or error.details.get("frame", ""), error):
            return
        if not any(part.rejected(request_id, error) for part in self.parts):
            error.to = error.details.get("topic", "")
            error.message_id = error.details.get("message_id", "")
            self.notifier.put(notices.Rejected(error))

    @property
    def _address(self) -> str:
        return self._addresses[self._position % len(self._addresses)]

    @property
    def _endpoint(self) -> Endpoint:
        options = self.options
        return Endpoint(
            self._address, options.tls, options.allow_plaintext, options.channel_options
        )

    async def _open(self, previous: Link | None) -> Link:
        options = self.options
        credentials = await self.credentials.fetch()
        init = pb.InitConnection(
            credentials=credentials,
            workspace="" if self.identity.workspace else self.workspace,
            client_sdk="aether-python",
            client_version=options.name or __version__,
            client_build_info=pb.BuildInfo(
                runtime=f"python{platform.python_version()}", os=sys.platform
            ),
            client_instance=self._instance,
            extensions=[
                pb.ExtensionDeclaration(uri=uri) for uri in EXTENSIONS + OPTIONAL_EXTENSIONS
            ],
            max_tasks=options.max_tasks,
            running_tasks=True,
            liveness=pb.LIVENESS_ENFORCED if options.proof_of_life else pb.LIVENESS_MONITORED,
            card=encode_card(options.card),
        )
        if previous is not None:
            init.resume_session_id = previous.session.id
            init.resume_secret = previous.resume_secret
        self.identity.claim(init, options.profiles)
        for part in self.parts:
            part.introduce(init)
        channel = self._endpoint.open_channel()
        try:
            link = await Link.open(
                channel,
                init,
                self.identity,
                options.connect_timeout,
                returning=previous is not None,
            )
        except Unauthenticated as error:
            if not credentials:
                error.add_note("Set AETHER_TOKEN, or pass token= to aether.connect.")
            raise
        required = [e.uri for e in init.extensions if e.uri not in OPTIONAL_EXTENSIONS]
        if missing := [uri for uri in required if not link.supports(uri)]:
            await link.close()
            raise Unsupported(
                "the gateway is older than 1.0.0, which this SDK requires: "
                f"it lacks {', '.join(missing)}; upgrade the gateway"
            )
        self.presented = credentials
        return link

    async def _back_off(self, error: AetherError) -> None:
        """Waits for the next attempt, which goes to the next gateway, or raises the error."""
        if not self._policy.allows_retry(error):
            raise error
        delay = self._policy.backoff.next(error.retry_after)
        log.info("no connection to %s; retrying in %.1f s: %s", self._address, delay, error)
        self._position += 1
        await asyncio.sleep(delay)

    def _follow_history(self, history: str) -> None:
        """A gateway that names no history continues the last one."""
        if history and self._history and history != self._history:
            log.info("the store may have been restored, so redelivered messages run again")
            for part in self.parts:
                part.forget_history()
        self._history = history or self._history

    def _begin(self, link: Link) -> None:
        self._follow_history(link.history)
        self.link, self.session = link, link.session
        if link.pulse_ticket:
            proof = ProofOfLife(link)
            proof.start_heartbeats()
            if self.options.proof_of_life:
                proof.start_pulses(self._endpoint.open_blocking_channel)
        for part in self.parts:
            part.attach(link)
        self._announce_change()
        log.info("connected to %s as %s", self._address, self.identity)
        self.notifier.put(notices.Connected(link.session))

    def _announce_change(self) -> None:
        self._changed.set()
        self._changed = asyncio.Event()

    async def _supervise(self, link: Link) -> None:
        try:
            while True:
                try:
                    error = await link.run(self)
                finally:
                    self.link = None
                    for part in self.parts:
                        part.detach()
                    await link.close()
                if self._leaving:
                    return
                self._reconnecting = True
                link = await self._reconnect(link, error)
                self._reconnecting = False
                self._begin(link)
        except AetherError as failure:
            self.error = failure
        except Exception as failure:
            log.exception("unexpected error in the client")
            self.error = AetherError(f"unexpected error: {failure!r}")
        finally:
            self._finish()

    async def _reconnect(self, previous: Link, error: AetherError) -> Link:
        duration = time.monotonic() - previous.began
        self._policy.session_ended(duration)
        if self._policy.needs_new_token(error) and duration >= _QUIET_RENEWAL_AFTER:
            with contextlib.suppress(AetherError):
                return await self._open(previous)
        if error.retryable or self._policy.needs_new_token(error):
            log.warning("lost the connection to %s; reconnecting: %s", self._address, error)
            self.notifier.put(notices.Disconnected(error, final=False))
        while True:
            await self._back_off(error)
            try:
                return await self._open(previous)
            except AetherError as failure:
                error = failure

    def _finish(self) -> None:
        fork.connections.discard(self)
        self._leaving = True
        if self.error is not None:
            log.error("the client %s has ended: %s", self.identity, self.error)
            self.notifier.put(notices.Disconnected(self.error, final=True))
        self.done.set()
        for part in self.parts:
            part.finish(self.end_reason())
        self.notifier.finish()
        self._announce_change()
