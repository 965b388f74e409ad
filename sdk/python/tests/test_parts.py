"""The parts that need no gateway."""

import dataclasses
import uuid

import pytest

from aether import Event, InvalidArgument, notices, proto
from aether._base import frozen
from aether._calls.event import text_of
from aether._calls.output import Characters
from aether._connection import batch
from aether._connection import notifier as _notifier
from aether._connection.transport import is_local
from aether._messages import outgoing
from aether._messages.acks import ACK, AckLog, Settlement, Verdict
from aether._messages.delivery import DedupeWindow, Delivery
from aether._messages.inbox import Inbox
from aether._messages.prefetch import Demand, Prefetch, Prefetcher


def test_batches_keep_order_within_their_bounds():
    sizes = [0, 1, 127, 128, 16_384, 40_000, *[1] * 200, *[9000] * 9]
    frames = [proto.UpstreamMessage(send=proto.SendMessage(payload=b"x" * n)) for n in sizes]
    unpacked = []
    for encoded in batch.pack(map(batch.encode, frames)):
        message = proto.UpstreamMessage.FromString(encoded)
        assert len(message.batch) <= batch.MAX_FRAMES
        assert not message.batch or len(encoded) <= batch.MAX_BYTES
        unpacked += message.batch or [message]
    assert unpacked == frames


def test_cumulative_ack_follows_nacks_and_stops_at_an_open_delivery():
    log = AckLog()
    for delivery_id in range(1, 6):
        log.received(delivery_id, True)
    for delivery_id, settlement in {5: ACK, 3: ACK, 2: Settlement.drop("no"), 1: ACK}.items():
        log.settle(delivery_id, settlement)
    assert log.flush() == [
        proto.DeliveryAck(nack=[proto.Nack(delivery_id=2, reason="no", chosen=True)]),
        proto.DeliveryAck(up_to=3),
        proto.DeliveryAck(ids=[5]),
    ]
    assert (log.flush(), log.windowed) == ([], 1)


def test_longest_nacks_fit_their_frames():
    log = AckLog()
    for delivery_id in range(1, 301):
        log.received(delivery_id, True)
        log.settle(delivery_id, Settlement.retry("x" * 20_000))
    frames = log.flush()
    assert sum(len(frame.nack) for frame in frames) == 300
    assert max(frame.ByteSize() for frame in frames) < 4 << 20


def test_dedupe_window_forgets_the_oldest():
    window = DedupeWindow(2)
    for key in (b"a", b"b", b"c"):
        window.add(key, Verdict.ACKED)
    assert [window.get(key) for key in (b"a", b"b")] == [None, Verdict.ACKED]


def test_fair_senders_take_turns_and_the_busiest_loses():
    inbox = Inbox()
    for name in ("a1", "a2", "a3", "a4", "b1", "b2"):
        frame = proto.IncomingMessage(source_topic=name[0], topic="ga::w", message_id=name)
        inbox.put(Delivery(frame, None, 0), fair=True)
    assert inbox.shed().id == "a2"
    assert [m.id for m in iter(inbox.take, None)] == ["a1", "b1", "a3", "b2", "a4"]
    assert inbox.shared == 0


def test_only_fast_successes_deepen_the_prefetch():
    prefetcher, demand = Prefetcher(256), Demand(free=1, lanes=2)
    prefetcher.running = 1
    for _ in range(20):
        prefetcher.measure(0.001, failed=True)
    assert prefetcher.wanted(demand) == Prefetch(2, one_per_sender=True)
    for _ in range(20):
        prefetcher.measure(0.001, failed=False)
    assert prefetcher.wanted(demand) == Prefetch(20, one_per_sender=False)
    assert [prefetcher.review(0, now) for now in (0.25, 0.5, 1)] == [0.25, 0.5, 0]
    assert prefetcher.wanted(demand).jobs == 2


async def test_full_notice_queue_reports_the_loss():
    notifier = _notifier.Notifier()
    for dropped in range(_notifier.CAPACITY + 2):
        notifier.put(notices.Gap("", "lagged", dropped))
    assert await notifier.get() == notices.Missed(2)
    assert (await notifier.get()).dropped == 2


def test_invalid_text_does_not_disturb_a_split_character():
    characters = Characters()
    assert characters.complete("", b"a\xc3") == b"a"
    for invalid in (b"\xff", "text"):
        with pytest.raises(InvalidArgument):
            characters.complete("", invalid)
    assert characters.complete("", b"\xa9") == "é".encode()
    with pytest.raises(InvalidArgument):
        characters.complete("", "\ude00")
    assert not characters.incomplete


def test_only_local_addresses_get_plaintext():
    assert all(
        map(is_local, ["localhost:1", "127.0.0.2:1", "[::1]:1", "dns:///localhost:1", "unix:s"])
    )
    assert not any(
        map(is_local, ["localhost.example:1", "192.0.2.1:1", "dns://192.0.2.1/localhost:1"])
    )


def test_fast_constructor_returns_the_frozen_class():
    values = (1, 2, "text", "a", "b", "c", b"d", None, "e", None)
    event = frozen.constructor(Event)(*values, by="alice")
    assert event == Event(*values, by="alice")
    with pytest.raises(dataclasses.FrozenInstanceError):
        event.seq = 2


def test_default_message_id_is_a_random_uuid():
    first, second = (outgoing.build_send("ag::w::i::s", "", {}, 1).send for _ in range(2))
    parsed = uuid.UUID(first.message_id)
    assert (str(parsed), parsed.version) == (first.message_id, 4)
    assert first.message_id != second.message_id


def test_media_type_of_text_has_any_letter_case():
    assert text_of("Text/Plain; charset=UTF-8", b"no") == "no"


async def test_text_of_a_request_follows_its_charset(world):
    agent, user = await world.serving(lambda call: call.text), await world.user()
    for charset, content, text in [
        ("iso-8859-1", b"M\xfcller", "Müller"),
        ("iso-8859-1", "Müller", "Müller"),  # A str travels as UTF-8.
        ("UTF-16LE", b"n\0o\0", "no"),
        ("iso-2022-jp", "日本".encode("iso-2022-jp"), "日本"),
        ("unknown", b"\xfc", "\ufffd"),
        ("punycode", b"\1-a", "\1-a"),
    ]:
        answer = await user.call(agent.address, content, media_type=f"text/csv; charset={charset}")
        assert await answer.text() == text
