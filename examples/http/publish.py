"""Publishes three orders in one request."""

import json

from hadron import NAMESPACE, post

lines = [json.dumps({"key": f"c{n}", "value": {"id": n, "cents": 100 * n}}) for n in (1, 2, 3)]

# A repeated request may store its records twice.
receipts = post(f"/streams/{NAMESPACE}/orders/records", "\n".join(lines), "application/x-ndjson")
for receipt in receipts:
    print(f"published at {receipt['partition']}/{receipt['offset']}")
