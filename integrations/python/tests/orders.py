"""The shop and the workers of the order workflow. The file "ledger" stands for the bank and the warehouse."""

import asyncio
import itertools
import sys
import time
from pathlib import Path

from hadron import Event, Hadron, HadronError, Reject, Task

app = Hadron()


def book(task: Task, amount: object) -> Event:
    with Path("ledger").open("a") as ledger:
        ledger.write(f"{task.stage} {task.idempotency_key} {task.root.key!s} {amount}\n")
    return Event(amount, key=task.root.key)


@app.stage("shop/fulfil", "fraud", concurrency=4)
def fraud(task: Task) -> dict[str, object] | None:
    return {"suspect": "a large total"} if task.root.json()["total"] > 1000 else None


@app.stage("shop/fulfil", "charge", concurrency=16)
def charge(task: Task) -> dict[str, object]:
    order = task.root.json()
    paid = book(task, order["total"])
    time.sleep(5 if order["slow"] else 0.1)
    return {"paid": paid, "items": order["items"]}


@app.stage("shop/fulfil", "pick", concurrency=16)
async def pick(task: Task) -> dict[str, object]:
    assert task.item
    picked = book(task, task.item.json())
    await asyncio.sleep(0.05)
    return {"picked": picked}


@app.stage("shop/fulfil", "ship", concurrency=4)
async def ship(task: Task) -> dict[str, object]:
    if not task.root.json()["to"]:
        raise Reject("the order has no address")
    return {"label": book(task, sum(item.json() for item in task.input_lists["pick.picked"]))}


@app.stage("shop/fulfil", "refund", concurrency=4)
def refund(task: Task) -> dict[str, object]:
    assert task.cause and task.cause.stage == "ship" and not task.cause.uncertain
    return {"refunded": book(task, task.inputs["charge.paid"].json())}


def publish(type: str, key: str, value: object) -> str:
    try:
        app.publish("shop/orders", value, key=key, type=type)
    except HadronError as error:
        return error.outcome
    return "STORED"


def sell() -> None:
    for n in itertools.takewhile(lambda _: not Path("closed").exists(), itertools.count(1)):
        items = [n % 100, 2000 if n % 10 == 0 else 200]
        order = {"items": items, "total": sum(items), "to": "Oslo" if n % 7 else "", "slow": n % 50 == 0}
        print(f"= order-{n}", publish("order.created", f"order-{n}", order))
        while n % 10 == 0 and publish("order.approved", f"order-{n}", {}) != "STORED":
            pass
        time.sleep(0.03)


if sys.argv[1] == "sell":
    sell()
else:
    app.run(grace=120)
