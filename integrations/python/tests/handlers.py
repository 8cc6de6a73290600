"""The handlers of ClientHandlersTest. The value of a record says what they do."""

import asyncio
import json
import os
import sys
import time
from pathlib import Path

from hadron import Event, Hadron, HadronError, Later, Message, Reject, Retry, Task

kind, namespace, settings = sys.argv[1], sys.argv[2], json.loads(sys.argv[3])
seen: set[str] = set()


def say(text: str) -> None:
    os.write(1, f"{text}\n".encode())


def begin(work: Message | Task) -> str:
    """A record misbehaves only once."""
    value = (work.root if isinstance(work, Task) else work).text()
    again = value in seen and value != "hold always"
    seen.add(value)
    say(f"{'again' if again else 'begun'} {value}")
    return f"second {value}" if again else value


def holds(work: Message | Task, value: str) -> bool:
    if isinstance(work, Task) and work.cancelling:
        say("cancelling")
        return False
    return value.startswith("hold") and not Path("release").exists()


def end(value: str) -> dict[str, object]:
    match value:
        case "throw":
            raise OSError("half a character: \ud83d")
        case "retry":
            raise Retry("busy", after=0)
        case "later":
            raise Later("429", after="Wed, 21 Oct 2015 07:28:00 GMT")
        case "reject":
            raise Reject("no such card")
        case "block":
            while not Path("release").exists():
                time.sleep(0.02)
    wrong = {"huge": "x" * (9 << 20), "absent": None, "malformed": Event("x", type=" "), "list": ["x"]}
    return {"out": wrong.get(value, value)}


def plain(work: Message | Task) -> dict[str, object]:
    value = begin(work)
    while holds(work, value):
        if work.lease_lost:
            say("told")
            raise Retry
        time.sleep(0.02)
    return end(value)


async def awaiting(work: Message | Task) -> dict[str, object]:
    value = begin(work)
    try:
        while holds(work, value):  # noqa: ASYNC110 (it waits for a file)
            await asyncio.sleep(0.02)
    except asyncio.CancelledError:
        say("told")
        raise
    return end(value)


app = Hadron(timeout=120)
options = {"concurrency": settings.get("concurrency", 4), "renew_for": settings.get("renewFor", 3600)}
handler = awaiting if os.getenv("CLIENT") == "PYTHON_ASYNC" else plain
if kind == "stage":
    app.stage(f"{namespace}/flow", "step", **options)(handler)
else:
    app.consume(f"{namespace}/readers", lease=settings.get("lease", 60), **options)(handler)
try:
    app.run(grace=settings.get("grace", 120))
    say("= drained")
except HadronError as error:
    say(f"= {type(error).__name__} {error.code} {error.outcome}")
