"""Records, and their form on the wire."""

import json
from base64 import b64decode, b64encode
from collections.abc import Mapping
from dataclasses import KW_ONLY, dataclass
from datetime import UTC, datetime
from typing import Any, TypeAlias, cast
from uuid import uuid4

from . import wire
from ._json import ToJson, to_json

Header: TypeAlias = str | bytes | list[str | bytes | None] | None
"""Bytes that are UTF-8 arrive as text. A repeated name has a list."""


@dataclass(frozen=True)
class Event:
    """A record to publish, or an output of a stage."""

    value: object
    """Text and bytes are stored unchanged, None as no value, and anything else as JSON."""
    _: KW_ONLY
    key: str | bytes | None = None
    headers: Mapping[str, Header] | None = None
    type: str | None = None
    """Makes it a CloudEvent, which the triggers of pipelines can match."""
    id: str | int | None = None
    """An OutTable stream stores each id once."""
    timestamp: datetime | None = None


@dataclass(frozen=True)
class Receipt:
    """The place of a stored record."""

    stream: str
    partition: int
    offset: int
    duplicate: bool


class Record:
    """A stored record. Its key is text if it is UTF-8."""

    def __init__(self, data: wire.RecordRow | wire.RecordPreview) -> None:
        self.stream = data["stream"]
        self.partition = data["partition"]
        self.offset = data["offset"]
        self.record_id = data.get("recordId")
        """Names the record, also after a restore. A redriven record has a new one."""
        self.work_id = data.get("workId", self.record_id)
        """Use it to recognise repeated work: a redelivery, a redrive and a restore keep it."""
        self.redrives = data.get("redrives", 0)
        """How often the record was sent back from a dead-letter stream."""
        self.original_id = data.get("originalId", self.record_id)
        """The `record_id` that the record had before its first redrive."""
        self.key = _decode(data["key"], data.get("keyEncoding"))
        value = _decode(cast("str | None", data["value"]), data.get("valueEncoding"))
        self.value = value.encode() if isinstance(value, str) else value
        self.headers: dict[str, Header] = {name: _decode_header(each) for name, each in data["headers"].items()}
        self._millis = data["timestamp"]

    @property
    def timestamp(self) -> datetime:
        return datetime.fromtimestamp(self._millis / 1000, UTC)

    @property
    def type(self) -> str | None:
        """The type of a CloudEvent."""
        header = self.headers.get("ce_type")
        return header if isinstance(header, str) else None

    def text(self) -> str:
        """Returns the value. Raises ValueError if there is none, or if it is not UTF-8."""
        if self.value is None:
            raise ValueError(f"{self} has no value")
        return self.value.decode()

    def json(self, **options: Any) -> Any:
        """Parses the value. The options are those of `json.loads`, such as `parse_float=Decimal`."""
        return json.loads(self.text(), **options)

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self.stream}/{self.partition}/{self.offset}>"


@dataclass(frozen=True)
class Run:
    """An instance that `Hadron.start` has begun."""

    id: str
    state: str
    """DONE, or the state in which it still is. PUBLISHED if no instance was seen yet."""
    outputs: Mapping[str, Record | list[Record | None] | None]
    """By names such as `charge.paid`. None stands for a record that could not be read."""


def run(data: wire.RunResult) -> Run:
    def record(row: wire.RecordPreview | None) -> Record | None:
        return None if row is None else Record(row)

    found = data.get("outputs", {}).items()
    outputs = {name: [*map(record, each)] if isinstance(each, list) else record(each) for name, each in found}
    return Run(data["id"], data["state"], outputs)


def made_up(value: object, dump: ToJson) -> Any:
    """Returns a value or an `Event` as a node would deliver it, for unit tests."""
    event = as_event(value)
    stamp = event.timestamp or datetime.now(UTC)
    place = {"stream": "default/test", "partition": 0, "offset": 0, "recordId": uuid4().hex, "headers": {}}
    return place | encode(event, dump) | {"timestamp": round(stamp.timestamp() * 1000)}


def receipt(data: wire.ReceiptRow) -> Receipt:
    return Receipt(data["stream"], data["partition"], data["offset"], data["duplicate"])


def duration(seconds: float) -> str:
    if seconds < 0:
        raise ValueError(f"a duration is negative: {seconds}")
    return f"{round(seconds * 1000)}ms"


def instant(time: datetime) -> str:
    if time.utcoffset() is None:
        raise ValueError(f"{time} has no time zone")
    return time.astimezone(UTC).isoformat(timespec="milliseconds")


def as_event(value: object) -> Event:
    return value if isinstance(value, Event) else Event(value)


def encode(event: Event, value_to_json: ToJson) -> dict[str, object]:
    # A key such as a UUID would get quotes, and then match no key that was given as text.
    fields = _encode("key", event.key, to_json) | _encode("value", event.value, value_to_json)
    headers = {name: _encode_header(each) for name, each in (event.headers or {}).items()}
    if event.type is not None:
        headers["ce_type"] = event.type
    if headers:
        fields["headers"] = headers
    if event.id is not None:
        fields["id"] = str(event.id)
    if event.timestamp is not None:
        fields["timestamp"] = instant(event.timestamp)
    return fields


def _encode(field: str, content: object, dump: ToJson) -> dict[str, object]:
    if isinstance(content, Record):
        content = content.value
    if isinstance(content, bytes | bytearray | memoryview):
        return {field: b64encode(content).decode(), f"{field}Encoding": "base64"}
    return {field: content if content is None or isinstance(content, str) else dump(content)}


def value_bytes(value: object, dump: ToJson) -> bytes:
    if isinstance(value, bytes | bytearray | memoryview):
        return bytes(value)
    return (value if isinstance(value, str) else dump(value)).encode()


def _decode(content: str | None, encoding: str | None) -> str | bytes | None:
    return b64decode(content) if content and encoding else content


def _encode_header(value: Header) -> object:
    if isinstance(value, list):
        return [_encode_header(each) for each in value]
    return {"base64": b64encode(value).decode()} if isinstance(value, bytes) else value


def _decode_header(value: Any) -> Any:
    if isinstance(value, list):
        return [_decode_header(each) for each in value]
    return b64decode(value["base64"]) if isinstance(value, dict) else value
