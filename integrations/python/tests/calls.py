"""Plays the calls of ClientCallsTest: a command on each line in, its result on a line out."""

import asyncio
import sys

from hadron import Event, Hadron, HadronError

app = Hadron(timeout=float(sys.argv[1]))


async def burst(stream: str, count: int) -> int:
    return len(await asyncio.gather(*(app.apublish(stream, n) for n in range(count))))


def call(command: str, target: str, text: str) -> object:
    match command:
        case "apply":
            app.apply(text, namespace=target)
            return "applied"
        case "publish":
            return app.publish(target, text).offset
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
