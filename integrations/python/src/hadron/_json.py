"""Turns the values of an application into JSON."""

import dataclasses
import json
from collections.abc import Callable
from datetime import date, time
from decimal import Decimal
from enum import Enum
from typing import Any, TypeAlias
from uuid import UUID

Encoder: TypeAlias = Callable[[Any], object]
"""Returns a substitute for a value that JSON lacks, or raises TypeError, as `default` of `json.dumps` does."""

ToJson: TypeAlias = Callable[[object], str]


def _to_json(default: Encoder | None) -> ToJson:
    return json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":"), default=default).encode


to_json = _to_json(None)
"""Knows only the types of JSON."""


def value_to_json(own: Encoder | None) -> ToJson:
    """Also knows the usual types of an application. The user's own encoder is asked first."""

    def substitute(value: object) -> object:
        if own is None:
            return _usual(value)
        try:
            return own(value)
        except TypeError:
            return _usual(value)

    return _to_json(substitute)


def _usual(value: Any) -> object:
    if isinstance(value, date | time):
        return value.isoformat()
    if isinstance(value, Decimal):
        if not value.is_finite():
            raise ValueError(f"JSON cannot hold {value!r}")
        return str(value)  # most readers would round a number
    if isinstance(value, UUID):
        return str(value)
    if isinstance(value, Enum):
        return value.value
    if not isinstance(value, type):
        if dataclasses.is_dataclass(value):
            return {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
        # The models of Pydantic 2 and 1.
        if hasattr(type(value), "model_dump"):
            return value.model_dump(mode="json")
        if hasattr(type(value), "__fields__") and hasattr(type(value), "json"):
            return json.loads(value.json())
    raise TypeError(f"JSON cannot hold a {type(value).__name__}; convert it, or give the client an encoder")
