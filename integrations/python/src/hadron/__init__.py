"""A client for Hadron's HTTP API. Begin with `Hadron`."""

from ._client import Hadron
from ._errors import (
    AuthError,
    ConflictError,
    HadronError,
    InvalidError,
    Later,
    NotFoundError,
    Outcome,
    Reject,
    Retry,
    UnavailableError,
)
from ._records import Event, Receipt, Record, Run
from ._work import Cause, Message, Output, Task

__all__ = [
    "AuthError",
    "Cause",
    "ConflictError",
    "Event",
    "Hadron",
    "HadronError",
    "InvalidError",
    "Later",
    "Message",
    "NotFoundError",
    "Outcome",
    "Output",
    "Receipt",
    "Record",
    "Reject",
    "Retry",
    "Run",
    "Task",
    "UnavailableError",
]
