"""What handlers get, and the verdicts that follow from their results."""

import time
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any, Self
from uuid import uuid4

from . import wire
from ._json import ToJson, value_to_json
from ._leases import Lease
from ._records import Record, as_event, encode, made_up


class Work:
    """One attempt at a message or task."""

    def __init__(self, attempt: int, lease: Lease) -> None:
        self.attempt = attempt
        """Counts from 1."""
        self._lease = lease
        self._stopping: Callable[[], bool] = lambda: False

    @property
    def lease_lost(self) -> bool:
        """Whether another worker may have this work by now. An `async` handler is also cancelled."""
        return self._lease.lost

    @property
    def stopping(self) -> bool:
        """True while the worker shuts down. A long handler should then end soon, for instance with `Later`."""
        return self._stopping()

    def _verdict(self, result: object) -> dict[str, object]:
        return {"ack": True}


class Message(Record, Work):
    """A record that a group has delivered."""

    def __init__(self, data: wire.ReceivedMessage, lease: float) -> None:
        Record.__init__(self, data)
        name = f"message {self.stream}/{self.partition}/{self.offset}"
        Work.__init__(self, data["attempt"], Lease(name, data["ticket"], lease, lease))

    @classmethod
    def of(cls, value: object, *, attempt: int = 1) -> Self:
        """Makes a message from a value or an `Event`, for a unit test of a handler."""
        return cls(made_up(value, value_to_json(None)) | {"attempt": attempt, "ticket": ""}, 30)


@dataclass(frozen=True)
class Cause:
    """Why an `onFailure` stage runs."""

    cancelled: bool
    stage: str
    reason: str
    uncertain: bool
    """The failed stage may have had its effect. Look it up with `idempotency_key`."""
    idempotency_key: str | None


@dataclass(frozen=True)
class Output:
    """An output that the instance's revision declares for the stage."""

    name: str
    optional: bool = False
    many: bool = False


class Task(Work):
    """A stage's work for one instance."""

    def __init__(self, data: wire.ReceivedTask, dump: ToJson) -> None:
        self.pipeline = data["pipeline"]
        self.stage = data["stage"]
        self.instance = data["instance"]
        self.revision = data.get("revision", 0)
        """The revision of the pipeline's document that the instance runs; 0 from an older node."""
        self.declared_outputs = {each["name"]: _declared(each) for each in data.get("declaredOutputs", ())}
        """The outputs that this revision expects, by name."""
        self.round = data.get("round", 1)
        """The round of the stage's loop, from 1. It is 1 outside any loop, and from an older node."""
        self.idempotency_key = data["idempotencyKey"]
        """The same in all attempts of a round. Give it to other systems."""
        self.root = Record(data["root"])
        """The event that has started the instance."""
        inputs = data["inputs"].items()
        self.inputs = {name: Record(each) for name, each in inputs if not isinstance(each, list)}
        """Single outputs of earlier stages, by names such as `charge.paid`."""
        self.input_lists = {name: [*map(Record, each)] for name, each in inputs if isinstance(each, list)}
        """The outputs that are `many`, or come from an `each` stage."""
        self.item = Record(data["item"]) if "item" in data else None
        """In an `each` stage: the record at `index` of the list."""
        self.index = data.get("index")
        self.cause = _cause(data["cause"]) if "cause" in data else None
        self._dump = dump
        self._notices: list[dict[str, object]] = []
        # The deadline is by another machine's clock, so it only counts within bounds.
        left = datetime.fromisoformat(data["deadline"]).timestamp() - time.time()
        name = f"task {self.pipeline}/{self.stage} {self.instance}"
        super().__init__(data["attempt"], Lease(name, data["ticket"], left, min(max(left, 10), 60)))
        self._lease.cancelling = data["cancelling"]

    @classmethod
    def of(
        cls,
        root: object,
        *,
        inputs: Mapping[str, object] | None = None,
        item: object = None,
        index: int = 0,
        cause: Cause | None = None,
        attempt: int = 1,
        round: int = 1,
        cancelling: bool = False,
        declared_outputs: Iterable[Output] = (),
    ) -> Self:
        """Makes a task from values or events, for a unit test of a handler. A list among the inputs is a `many`."""
        if round < 1:
            raise ValueError(f"round is below 1: {round}")
        dump = value_to_json(None)
        data: Any = {"pipeline": "default/test", "stage": "test", "instance": "0/0", "ticket": ""}
        data |= {"attempt": attempt, "idempotencyKey": uuid4().hex, "deadline": datetime.now(UTC).isoformat()}
        data |= {"cancelling": cancelling, "root": made_up(root, dump)}
        data["inputs"] = {
            name: [made_up(each, dump) for each in value] if isinstance(value, list) else made_up(value, dump)
            for name, value in (inputs or {}).items()
        }
        if item is not None:
            data |= {"item": made_up(item, dump), "index": index}
        task = cls(data, dump)
        task.round = round
        task.cause = cause
        task.declared_outputs = {each.name: each for each in declared_outputs}
        return task

    @property
    def cancelling(self) -> bool:
        """Whether the instance is being cancelled. Return the outputs if any attempt has had its effect."""
        return self._lease.cancelling

    def notice(self, topic: str, value: object) -> None:
        """Adds a topic message, which is sent if the attempt succeeds."""
        self._notices.append({"topic": topic, **_output(topic, value, self._dump)})

    def _verdict(self, result: object) -> dict[str, object]:
        if result is not None and not isinstance(result, Mapping):
            raise TypeError(f"a stage returns a dict of its outputs, or None, but not {type(result).__name__}")
        outputs = {
            name: [_output(name, each, self._dump) for each in value]
            if isinstance(value, list | tuple)
            else _output(name, value, self._dump)
            for name, value in (result or {}).items()
        }
        return {"outputs": outputs, "notices": self._notices}

    def __repr__(self) -> str:
        return f"<Task {self.pipeline}/{self.stage} {self.instance}>"


def _declared(data: wire.TaskLineOutput) -> Output:
    return Output(data["name"], data["optional"], data["many"])


def _cause(data: wire.TaskLineCause) -> Cause:
    return Cause(data["cancelled"], data["stage"], data["reason"], data["uncertain"], data.get("idempotencyKey"))


def _output(name: str, value: object, dump: ToJson) -> dict[str, object]:
    if value is None:
        # A failed lookup must not choose a branch, or delete a key.
        raise TypeError(f"the output {name} is None: leave it out, or use Event(None) for a record without a value")
    event = as_event(value)
    return encode(event, dump) | ({} if event.type is None else {"type": event.type})
