"""Works on the stage charge of the pipeline fulfil."""

from hadron import Hadron, Reject, Task

app = Hadron()


@app.stage("fulfil", "charge")
def charge(task: Task) -> dict[str, object]:
    order = task.root.json()
    if order["cents"] <= 0:
        raise Reject("nothing to charge")
    # All attempts have the same idempotency key, so a payment service can charge once.
    payment = {"order": order["id"], "reference": task.idempotency_key}
    print(f"charged order {order['id']}")
    return {"paid": payment}


app.run()
