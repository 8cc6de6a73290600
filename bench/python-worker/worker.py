"""The Python workers of the workflow rows. Takes the name of the pipeline, and the URLs of the nodes."""

import sys

from hadron import Hadron, Task

CONCURRENCY = 64

pipeline = sys.argv[1]
app = Hadron(sys.argv[2:])


@app.stage(pipeline, "a", concurrency=CONCURRENCY)
async def first(task: Task) -> dict[str, object]:
    return {"out": task.root.value}


@app.stage(pipeline, "b", concurrency=CONCURRENCY)
async def second(task: Task) -> dict[str, object]:
    return {"out": task.inputs["a.out"].value}


@app.stage(pipeline, "c", concurrency=CONCURRENCY)
async def third(task: Task) -> dict[str, object]:
    return {"out": task.inputs["b.out"].value}


app.run()
