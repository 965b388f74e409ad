"""Tools with which the assistant speaks later. The gateway stores each reminder as a schedule."""

import hashlib
import json
from datetime import datetime
from zoneinfo import ZoneInfo

import aether
from pydantic_ai import FunctionToolset, RunContext

tools = FunctionToolset[aether.Call](id="reminders")


def zone_of(call: aether.Call) -> ZoneInfo:
    """The page sends its time zone with each message. Other calls, such as reminders, get UTC."""
    name = json.loads(call.metadata.get("ai.body", "{}")).get("timezone", "UTC")
    try:
        return ZoneInfo(name)
    except (KeyError, OSError, TypeError, ValueError):
        raise aether.Drop(f"The time zone {name!r} is unknown.") from None


def clock(ctx: RunContext[aether.Call]) -> str:
    """A model has no clock, so these instructions say what "Friday" means."""
    return f"It is {datetime.now(zone_of(ctx.deps)):%A, %Y-%m-%d %H:%M} in {zone_of(ctx.deps)}."


@tools.tool
async def set_reminder(
    ctx: RunContext[aether.Call], name: str, note: str, at: str = "", cron: str = ""
) -> str:
    """Makes you speak to the user later. You then get the note, and answer it.

    Args:
        name: Two or three words. To move a reminder, cancel it and set another.
        note: What you will need to know then.
        at: The local time in ISO 8601, for a single reminder.
        cron: In place of `at`, five crontab fields.
    """
    zone = zone_of(ctx.deps)
    # A schedule replaces the one of the same name, so only an exact repeat may get that name.
    name += " " + hashlib.sha256(json.dumps([note, at, cron]).encode()).hexdigest()[:6]
    try:
        stored = await ctx.deps.schedule(note, at=at, cron=cron, timezone=zone.key, name=name)
    except (aether.InvalidArgument, aether.PermissionDenied, aether.QuotaExceeded) as error:
        return f"The reminder is not set: {error.message}"
    return f"The reminder is set for {time_of(stored, zone)}."


@tools.tool
async def list_reminders(ctx: RunContext[aether.Call]) -> list[str]:
    """Lists the user's pending reminders, each with its name, time and note."""
    zone = zone_of(ctx.deps)
    return [f"{x.name}: {time_of(x, zone)}: {x.text}" for x in await ctx.deps.schedules()]


@tools.tool
async def cancel_reminder(ctx: RunContext[aether.Call], name: str) -> str:
    """Cancels the reminder that has this name, exactly as `list_reminders` gives it."""
    if await ctx.deps.unschedule(name):
        return "The reminder is cancelled."
    return f'No reminder with the name "{name}" is pending.'


def time_of(reminder: aether.Schedule, zone: ZoneInfo) -> str:
    return f"{reminder.next.astimezone(zone):%A, %d %B, %H:%M}" if reminder.next else "just now"
