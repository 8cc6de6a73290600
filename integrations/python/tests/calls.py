"""Plays the calls of ClientCallsTest: a command on each line in, its result on a line out."""

import asyncio
import sys
import threading
from dataclasses import dataclass
from datetime import UTC, datetime
from decimal import Decimal
from uuid import UUID

from hadron import Event, Hadron, HadronError, Message, Record, Task

app = Hadron(timeout=float(sys.argv[1]))


@dataclass
class Sale:
    at: datetime
    total: Decimal
    id: UUID
    tags: set[str]


def listed(value: object) -> object:
    if isinstance(value, set):
        return sorted(value)
    raise TypeError


async def burst(stream: str, count: int) -> int:
    return len(await asyncio.gather(*(app.apublish(stream, n) for n in range(count))))


def call(command: str, target: str, text: str) -> object:
    match command:
        case "apply":
            app.apply(text, namespace=target)
            return "applied"
        case "publish":
            return app.publish(target, text).offset
        case "begin":
            threading.Thread(target=app.publish, args=(target, text), daemon=True).start()
            return "begun"
        case "batch":
            return len(app.publish_batch(target, range(int(text)), atomic=True))
        case "burst":
            return asyncio.run(burst(target, int(text)))
        case "sum":
            return sum(record.json() for record in app.read(target, start=text))
        case "copy":
            copies = [Event(x.value, key=x.key, headers=x.headers, timestamp=x.timestamp) for x in app.read(target)]
            return len(app.publish_batch(text, copies))
        case "rewrite":
            return app.publish(text, next(app.read(target)).json(), type="order.copied").offset
        case "id":
            return int(app.publish(target, "x", id=int(text)).duplicate)
        case "distinct":
            records = list(app.read(target, start=text))
            return f"{len({x.record_id for x in records})} {len({x.work_id for x in records})}"
        case "typed":
            sale = Sale(datetime(2027, 1, 2, 3, 4, 5, tzinfo=UTC), Decimal("0.10"), UUID(int=1), {"b", "a"})
            return Hadron(encoder=listed).publish(target, sale).offset
        case "start":
            run = app.start(target, {"cents": 5}, key="k", wait=float(text))
            outputs = (f"{name}={x.text()}" for name, x in run.outputs.items() if isinstance(x, Record))
            return " ".join([run.id, run.state, *outputs])
        case "show":
            return app.show(target, text)["state"]
        case "cancel":
            app.cancel(target, text)
            return "cancelled"
        case "abandon":
            app.cancel(target, text, abandon=True)
            return "abandoned"
        case "retry":
            app.retry(target, text)
            return "retried"
        case "unit":
            task = Task.of(Event({"n": 1}, key=target), inputs={"a.one": text, "a.many": [2, 3]})
            parts = task.root.key, task.root.json()["n"], task.inputs["a.one"].text(), len(task.input_lists["a.many"])
            return " ".join(map(str, [*parts, Message.of(text, attempt=4).attempt, task.stopping, app.alive])).lower()
        case "round":
            return f"{Task.of(text).round} {Task.of(text, round=int(target)).round}"
        case "cancelling":
            return f"{Task.of(text).cancelling} {Task.of(text, cancelling=True).cancelling}".lower()
        case "unfit":
            return app.publish(target, {"total": float("nan")} if text == "nan" else OSError(text))
        case "misspell":
            return app.publish(target, text, kye="k")  # type: ignore[call-arg]
    raise NotImplementedError(command)


for line in sys.stdin:
    try:
        print("=", call(*line.strip().split(" ", 2)))
    except HadronError as error:
        lines = (problem["line"] for problem in error.problems)
        print("=", type(error).__name__, error.code, error.outcome, *lines, *(int(bool(x)) for x in error.receipts))
    except (TypeError, ValueError):
        print("= refused")
