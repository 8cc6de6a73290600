"""Creates the shop, and publishes three orders in one request."""

from pathlib import Path

from hadron import Event, Hadron

with Hadron() as app:
    app.apply(Path(__file__).with_name("shop.yaml").read_text())
    orders = [Event({"id": n, "cents": 100 * n}, key=f"c{n}") for n in (1, 2, 3)]
    for receipt in app.publish_batch("orders", orders):
        print(f"published at {receipt.partition}/{receipt.offset}")
