"""Consumes orders as the group billing, and acks each after its work."""

import json

from hadron import NAMESPACE, Json, serve


def bill(message: Json) -> Json:
    order = json.loads(message["value"])
    print(f"billed order {order['id']}", flush=True)
    return {"ack": True}


serve(f"/groups/{NAMESPACE}/billing", 10, bill)
