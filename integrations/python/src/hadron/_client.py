"""The client."""

import asyncio
import functools
import os
import re
import socket
import ssl
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from typing import Any, Literal, ParamSpec, Self, TypeAlias, TypeVar
from urllib.parse import quote, unquote

from . import wire
from ._errors import InvalidError
from ._json import Encoder, to_json, value_to_json
from ._node import Node
from ._records import Header, Receipt, Record, Run, as_event, duration, encode, instant, receipt, run, value_bytes
from ._running import serve, stop_on_signals
from ._transport import Request, Transport, checked_token, log
from ._work import Message, Task
from ._worker import Subscription, Worker

File: TypeAlias = str | os.PathLike[str]
Outputs: TypeAlias = Mapping[str, object] | None
P = ParamSpec("P")
T = TypeVar("T")
MessageHandler = TypeVar("MessageHandler", bound=Callable[[Message], object])
TaskHandler = TypeVar("TaskHandler", bound=Callable[[Task], Outputs | Awaitable[Outputs]])

_LONGEST_WAIT = 240
"""A node serves a request for five minutes, and the usual timeout comes on top."""

_CURSOR_PARTITIONS = 256
"""A node gives no cursor over more partitions, so a wider stream is read one partition at a time."""


def _in_thread(method: Callable[P, T]) -> Callable[P, Coroutine[Any, Any, T]]:
    @functools.wraps(method)
    async def call(*args: P.args, **kwargs: P.kwargs) -> T:
        return await asyncio.to_thread(method, *args, **kwargs)

    return call


class Hadron:
    """A client of one cluster. Threads may share it. Names are `NAMESPACE/NAME`, and times are seconds.

    Args:
        url: The admin ports of some nodes, as a list or with commas. Default: HADRON_HTTP, or the local node.
        token: A token, or a function that is asked before each request. Default: HADRON_TOKEN.
        token_file: Is read before each request. Default: HADRON_TOKEN_FILE.
        ca: A PEM file with the trusted authorities. Default: HADRON_CA, or those of the system.
        cert: The client's certificate and key. Default: HADRON_CLIENT_CERT and HADRON_CLIENT_KEY.
        timeout: How long a call tries.
        encoder: Returns a substitute for a value that JSON lacks, as `default` of `json.dumps` does.
    """

    def __init__(
        self,
        url: str | Sequence[str] | None = None,
        *,
        token: str | Callable[[], str] | None = None,
        token_file: File | None = None,
        ca: File | None = None,
        cert: tuple[File, File] | None = None,
        timeout: float = 30,
        encoder: Encoder | None = None,
    ) -> None:
        url = (os.getenv("HADRON_HTTP") or "http://localhost:7480") if url is None else url
        tls = functools.partial(_tls, ca, cert)
        nodes = [Node(each.strip(), tls) for each in (url.split(",") if isinstance(url, str) else url)]
        if not nodes or not 0 < timeout <= 86_400:
            raise ValueError("a client needs a URL, and a timeout above 0 and up to a day")
        if (ca or cert) and not all(node.secure for node in nodes):
            raise ValueError("ca and cert need URLs with https://")
        if any(node.secure for node in nodes):
            tls()  # reports a wrong file now
        self._transport = Transport(nodes, _token_source(token, token_file), timeout)
        self._dump = value_to_json(encoder)
        self._subscriptions: list[Subscription] = []
        self._workers: list[Worker] = []
        self._running = self._stopping = False

    def publish(
        self,
        stream: str,
        value: object,
        *,
        key: str | bytes | None = None,
        type: str | None = None,
        headers: Mapping[str, Header] | None = None,
        id: str | int | None = None,
        timestamp: datetime | None = None,
        delay: float | None = None,
    ) -> Receipt:
        """Stores a value or an `Event`. It is never sent again if it may have been stored."""
        given: dict[str, Any] = {"key": key, "type": type, "headers": headers, "id": id, "timestamp": timestamp}
        event = replace(as_event(value), **{name: each for name, each in given.items() if each is not None})
        return self.publish_batch(stream, [event], delay=delay)[0]

    def publish_batch(
        self,
        stream: str,
        values: Iterable[object],
        *,
        atomic: bool = False,
        acks: Literal["write", "majority", "all"] = "majority",
        delay: float | None = None,
    ) -> list[Receipt]:
        """Stores values or events, in one request of up to 8 MiB. With `atomic`, all appear or none."""
        if isinstance(values, str | bytes | Mapping):
            raise TypeError("publish_batch takes a list of values; use publish for one")
        events = [as_event(value) for value in values]
        if not events:
            return []
        if len({event.type is None for event in events}) > 1:
            raise ValueError("either all events of a batch have a type, or none")
        query = {"type": events[0].type, "atomic": atomic, "acks": acks, "after": duration(delay) if delay else None}
        body = "\n".join(to_json(encode(event, self._dump)) for event in events).encode()
        request = Request(f"/streams/{_path(stream)}/records", query, body, "application/x-ndjson")
        return [receipt(each) for each in self._transport.call(request, repeatable=False).json]

    def read(
        self,
        stream: str,
        *,
        start: str | int | datetime = "first",
        partition: int | None = None,
        key: str | None = None,
        type: str | None = None,
    ) -> Iterator[Record]:
        """Yields the records up to the stream's end. `start` is an offset, a time, or an age such as "15m"."""
        start = instant(start) if isinstance(start, datetime) else start
        query = {"from": start, "partition": partition, "key": key, "type": type, "count": 1000}
        path = f"/streams/{_path(stream)}/records"
        while True:
            try:
                page = self._transport.call(Request(path, query, None), repeatable=True)
            except InvalidError:
                if partition is not None or "cursor" in query:
                    raise
                probe = Request(path, {**query, "count": 1, "cursor": "none"}, None)
                partitions = int(self._transport.call(probe, repeatable=True).headers["Hadron-Partitions"] or 0)
                if partitions <= _CURSOR_PARTITIONS:
                    raise
                for each in range(partitions):
                    yield from self.read(stream, start=start, partition=each, key=key, type=type)
                return
            if expired := page.headers["Hadron-Expired"]:
                log.warning("%s: the read skipped %s", stream, _plural(expired, "deleted offset"))
            if undecided := page.headers["Hadron-Undecided"]:
                log.warning("%s: the read left out %s of open transactions", stream, _plural(undecided, "record"))
            yield from map(Record, page.json)
            query["cursor"] = page.headers["Hadron-Cursor"]
            if not query["cursor"]:
                return

    def apply(
        self, documents: str, *, namespace: str = "default", allow_data_loss: Sequence[str] = ()
    ) -> wire.ChangeReport:
        """Creates or changes the objects of a YAML text, all or none. Logs their warnings."""
        query = {"namespace": namespace, "allowDataLoss": allow_data_loss}
        request = Request("/apply", query, documents.encode(), "application/yaml")
        report: wire.ChangeReport = self._transport.call(request, repeatable=True).json
        for change in report["changes"]:
            name = "/".join(part for part in (change["kind"], change["namespace"], change["name"]) if part)
            for warning in change.get("warnings", []):
                log.warning("%s: %s", name, warning)
        return report

    def start(
        self,
        pipeline: str,
        value: object,
        *,
        key: str | None = None,
        type: str | None = None,
        id: str | None = None,
        wait: float = 0,
    ) -> Run:
        """Publishes an event that starts an instance, and waits up to `wait`, at most 240, for its outputs.

        It raises HadronError if the instance is parked or ends in another way than DONE during the wait.
        """
        if not 0 <= wait <= _LONGEST_WAIT:
            raise ValueError(f"wait is 0 to {_LONGEST_WAIT} seconds; follow a longer instance with show")
        query = {"key": key, "type": type, "id": id, "wait": duration(wait) if wait else None}
        body = value_bytes(value, self._dump)
        request = Request(f"/pipelines/{_path(pipeline)}/run", query, body, "application/octet-stream")
        return run(self._transport.call(request, repeatable=False, waits=wait).json)

    def show(self, pipeline: str, instance: str, *, values: bool = False) -> wire.InstanceHistory:
        """Returns the state, the stages and the timeline of an instance, whose id is `PARTITION/OFFSET`."""
        request = Request(f"/pipelines/{_path(pipeline)}/instances/{_instance(instance)}", {"values": values}, None)
        history: wire.InstanceHistory = self._transport.call(request, repeatable=True).json
        return history

    def cancel(self, pipeline: str, instance: str, *, abandon: bool = False, compensate: bool = True) -> None:
        """Cancels an open instance: its running attempts end, and then its `onFailure` stages run.

        With `abandon`, or `compensate=False`, it ends at once, and nothing is undone.
        """
        # A node of 1.2 compensates only if it is told to.
        query = {"instance": _instance(instance), "abandon" if abandon or not compensate else "compensate": True}
        self._transport.call(Request(f"/pipelines/{_path(pipeline)}/cancel", query), repeatable=False)

    def retry(self, pipeline: str, instance: str, *, latest: bool = False) -> None:
        """Gives the parked stages of an instance their attempts again; with `latest`, in the newest revision."""
        query = {"instance": _instance(instance), "latest": latest}
        self._transport.call(Request(f"/pipelines/{_path(pipeline)}/retry", query), repeatable=False)

    def advance(self, seconds: float) -> None:
        """Skips time on a node of `server dev --virtual-time`, and waits for the handlers of all that comes due."""
        request = Request("/clock/advance", {"by": duration(seconds)})
        self._transport.call(request, repeatable=False, waits=_LONGEST_WAIT)

    apublish = _in_thread(publish)
    apublish_batch = _in_thread(publish_batch)
    aapply = _in_thread(apply)
    astart = _in_thread(start)
    ashow = _in_thread(show)
    acancel = _in_thread(cancel)
    aretry = _in_thread(retry)
    aadvance = _in_thread(advance)

    def consume(
        self, group: str, *, concurrency: int = 1, lease: float = 30, renew_for: float = 3600
    ) -> Callable[[MessageHandler], MessageHandler]:
        """Registers a plain or `async` handler for a group. A return acks the message, and an exception fails it.

        The `lease` is renewed while the handler runs, for up to `renew_for`.
        """
        path, query = f"/groups/{_path(group)}", {"lease": duration(lease)}

        def register(handler: MessageHandler) -> MessageHandler:
            self._add(Subscription(path, query, lambda data: Message(data, lease), handler, concurrency, renew_for))
            return handler

        return register

    def stage(
        self,
        pipeline: str,
        stage: str,
        *,
        concurrency: int | None = None,
        renew_for: float = 3600,
        name: str | None = None,
    ) -> Callable[[TaskHandler], TaskHandler]:
        """Registers a plain or `async` handler for a stage. It returns its outputs by name.

        The stage's `timeout` is extended while the handler runs, for up to `renew_for`. Timelines show the `name`.
        Without a `concurrency`, it runs one task at a time, and warns once if tasks queue.
        """
        path = f"/pipelines/{_path(pipeline)}/stages/{quote(stage, safe='')}"
        query = {"name": name or f"{socket.gethostname()[:80]}-{os.getpid()}"}
        names = {"pipeline": unquote(_path(pipeline)), "stage": stage}
        parse = functools.partial(Task, dump=self._dump)
        most = 1 if concurrency is None else concurrency

        def register(handler: TaskHandler) -> TaskHandler:
            self._add(Subscription(path, query, parse, handler, most, renew_for, names, by_default=concurrency is None))
            return handler

        return register

    def _add(self, subscription: Subscription) -> None:
        if self._running:
            raise RuntimeError("register all handlers before run()")
        self._subscriptions.append(subscription)

    def run(self, *, grace: float = 20, signals: bool = True) -> None:
        """Runs the handlers until `stop`, SIGTERM or Ctrl-C, and then gives the running ones `grace` to end.

        It outlasts any outage. It raises HadronError for a lasting refusal, and if work was left unfinished.
        """
        with stop_on_signals(self.stop, enabled=signals):
            asyncio.run(self.arun(grace=grace, signals=False))

    async def arun(self, *, grace: float = 20, signals: bool = True) -> None:
        """As `run`, with the `async` handlers on the caller's event loop. Cancelling it is a stop."""
        if self._running or not self._subscriptions:
            raise RuntimeError("the client runs already, or has no handler")
        self._running = True
        try:
            workers = [Worker(self._transport, each, lambda: self._stopping) for each in self._subscriptions]
            self._workers = workers
            with stop_on_signals(self.stop, enabled=signals):
                await serve(workers, self.stop, lambda: self._stopping, grace)
        finally:
            self._running = self._stopping = False
            self._workers = []
            self._transport.close()

    @property
    def alive(self) -> bool:
        """For a liveness probe: `run` is under way, and each handler can take work. An outage changes nothing."""
        workers = self._workers
        return bool(workers) and all(worker.can_work() for worker in workers)

    def stop(self) -> None:
        """Makes `run` finish its work and return. Any thread or signal handler may call it."""
        self._stopping = True

    def close(self) -> None:
        """Closes the idle connections, and stops the handlers if they run."""
        if self._running:
            self.stop()
        self._transport.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


def _path(name: str) -> str:
    namespace, _, rest = name.rpartition("/")
    return f"{quote(namespace or 'default', safe='')}/{quote(rest, safe='')}"


def _instance(id: str) -> str:
    if not re.fullmatch("[0-9]+/[0-9]+", id):
        raise ValueError(f"the id of an instance is PARTITION/OFFSET, not {id!r}")
    return id


def _token_source(token: str | Callable[[], str] | None, file: File | None) -> Callable[[], str] | None:
    if token is None and file is None:
        token, file = os.getenv("HADRON_TOKEN") or None, os.getenv("HADRON_TOKEN_FILE") or None
    if file is not None:
        if token is not None:
            raise ValueError("give either a token or a token file, not both")
        read = functools.partial(Path(file).absolute().read_text, "utf-8-sig")
        read()  # reports a wrong file now
        return read
    if isinstance(token, str):
        fixed = checked_token(token)
        return lambda: fixed
    return token


def _tls(ca: File | None, cert: tuple[File, File] | None) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=ca or os.getenv("HADRON_CA") or None)
    certificate, key = cert or (os.getenv("HADRON_CLIENT_CERT"), os.getenv("HADRON_CLIENT_KEY"))
    if certificate:
        context.load_cert_chain(certificate, key or None)
    return context


def _plural(count: str, noun: str) -> str:
    return f"{count} {noun}" if count == "1" else f"{count} {noun}s"
