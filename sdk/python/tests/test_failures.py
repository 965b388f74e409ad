"""What the caller and the operator learn of a handler's exception."""

import pytest

import aether
from aether import proto as pb
from aether._worker.failure import describe_failure


def ask_model():
    raise PermissionError("the key is revoked")


async def test_operator_finds_the_failing_line_of_a_child_and_retries_its_root(world):
    children = []

    async def write(call):
        children.append(call.id)
        return await call.step("model", ask_model if len(children) == 1 else lambda: "done")

    async def plan(call):
        return await (await call.call(writer.address, "")).text()

    writer, planner = await world.serving(write, "writer"), await world.serving(plan)
    user = await world.user()
    answer = await user.call(planner.address, "")
    with pytest.raises(aether.CallFailed) as failure:
        await answer.text()
    assert str(failure.value) == (
        f"CLIENT_CALL_FAILED: the child {children[0]} at {writer.address} failed: "
        "the step 'model' failed: PermissionError: the key is revoked"
    )
    traceback = await world.command("calls", "errors", children[0])
    assert "in ask_model" in traceback
    assert "turn.py" not in traceback

    retry = ("calls", "retry", "--error", writer.address, "--since", "1h")
    assert "would retry 1 call" in await world.command(*retry, "--dry-run")
    assert "retried 1 call" in await world.command(*retry, "--yes")
    assert await (await user.attach(answer.id)).text() == "done"


def test_huge_exceptions_leave_room_for_their_frames():
    def fail(depth):
        try:
            fail(depth - 1) if depth else ask_model()
        except Exception as error:
            raise aether.Drop("\ud800\0" + "é" * 100_000) from error

    with pytest.raises(aether.Drop) as dropped:
        fail(10)
    operation = pb.TaskOperation()
    describe_failure(operation, dropped.value)
    assert operation.failure.chosen
    assert len(operation.failure.traceback.encode()) <= 16 << 10
    assert "in ask_model" in operation.failure.traceback
    assert "fail(10)" in operation.failure.traceback
