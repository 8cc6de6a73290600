"""Works on the stage charge of the pipeline fulfil."""

import json

from hadron import NAMESPACE, Json, serve


def charge(task: Json) -> Json:
    order = json.loads(task["root"]["value"])
    if order["cents"] <= 0:
        return {"reject": "nothing to charge"}
    # All attempts have the same idempotency key, so a payment service can charge once.
    payment = {"order": order["id"], "reference": task["idempotencyKey"]}
    print(f"charged order {order['id']}", flush=True)
    return {"outputs": {"paid": {"key": task["root"]["key"], "value": payment}}}


serve(f"/pipelines/{NAMESPACE}/fulfil/stages/charge", 1, charge)
