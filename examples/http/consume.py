"""Consumes orders as the group billing."""

from hadron import Hadron, Message

app = Hadron()


@app.consume("billing", concurrency=8)
async def bill(message: Message) -> None:
    print(f"billed order {message.json()['id']}")


app.run()
