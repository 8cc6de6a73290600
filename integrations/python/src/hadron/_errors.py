"""The errors of requests, and the exceptions with which a handler gives its verdict."""

import json
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from enum import StrEnum

from . import wire
from ._records import Receipt, duration, receipt


class Outcome(StrEnum):
    """What a failed request has done."""

    DEFINITE = "DEFINITE"
    """It has had no effect, and never will."""
    UNKNOWN = "UNKNOWN"
    """It may have taken effect, wholly or in part, or may still do so."""


class HadronError(Exception):
    """A failed request. Look at `outcome` before you repeat it."""

    def __init__(self, code: str, message: str, outcome: Outcome = Outcome.DEFINITE) -> None:
        super().__init__(code, message)
        self.code = code
        self.message = message
        self.outcome = outcome
        self.advice = ""
        self.status: int | None = None
        """The HTTP status, if there was an answer."""
        self.retry_after = 0.0
        """The pause that the node asks for, in seconds."""
        self.problems: list[wire.ProblemRow] = []
        """The mistakes in refused documents."""
        self.receipts: list[Receipt | None] = []
        """Of a batch that has failed in part: None stands for each unconfirmed record."""

    def __str__(self) -> str:
        problems = "".join(f"\n  line {problem['line']}: {problem['message']}" for problem in self.problems)
        return f"{self.message} [{self.code}, {self.outcome}] {self.advice}".rstrip() + problems


class InvalidError(HadronError):
    """A record, a document or an argument is wrong or too large."""


class AuthError(HadronError):
    """A token or a certificate was refused, or a right is missing."""


class NotFoundError(HadronError):
    """The object does not exist."""


class ConflictError(HadronError):
    """The state of the cluster forbids the request."""


class UnavailableError(HadronError):
    """No node has served the request in time, or its answer was lost."""


class Reject(Exception):
    """Gives a message or task up. For a task, this promises that no attempt has had an effect."""


_USUAL_DELAY = 10.0
_LONGEST_DELAY = 7 * 86_400.0
Delay = float | timedelta | str | None
"""Seconds, or the value of a header Retry-After."""


def _delay(after: Delay) -> str:
    """Never raises: an error here would turn the first rate limit into a failure of healthy work."""
    seconds = _USUAL_DELAY
    if isinstance(after, timedelta):
        seconds = after.total_seconds()
    elif after is not None:
        try:
            seconds = float(after)
        except (TypeError, ValueError):
            with suppress(TypeError, ValueError):
                seconds = (parsedate_to_datetime(str(after)) - datetime.now(UTC)).total_seconds()
    return duration(min(seconds, _LONGEST_DELAY) if seconds > 0 else 0)


class Retry(Exception):
    """Fails the attempt. The next one follows `after` seconds later, or after the declared back-off."""

    def __init__(self, reason: str = "the handler asked for a retry", *, after: Delay = None) -> None:
        super().__init__(reason)
        self.delay = None if after is None else _delay(after)


class Later(Exception):
    """Not now: this attempt has had no effect, and does not count. The work comes again `after` seconds later."""

    def __init__(self, reason: str = "the handler asked for patience", *, after: Delay = None) -> None:
        super().__init__(reason)
        self.delay = _delay(after)


_TYPES: dict[int, type[HadronError]] = {
    **dict.fromkeys((400, 413, 422), InvalidError),
    **dict.fromkeys((401, 403), AuthError),
    404: NotFoundError,
    409: ConflictError,
    **dict.fromkeys((408, 429, 502, 503, 504), UnavailableError),
}


def refusal(url: str, status: int, body: bytes, retry_after: str) -> HadronError:
    """Returns the error for an answer, which may be that of a proxy."""
    kind = _TYPES.get(status, HadronError)
    try:
        answer: wire.FailureBody = json.loads(body)
        told = answer["error"]
        error = kind(told["code"], told["message"], Outcome(told["outcome"]))
        error.advice = told["advice"]
        error.problems = told["problems"]
        error.receipts = [receipt(each) if each else None for each in answer.get("receipts", ())]
    except (ValueError, LookupError, TypeError):
        # A proxy also answers 502, 503 or 504 after it has passed the request on.
        outcome = Outcome.DEFINITE if 300 <= status < 500 else Outcome.UNKNOWN
        error = kind("FOREIGN_ANSWER", f"{url} answered {status}, but not as Hadron's API: {body[:100]!r}", outcome)
    error.status = status
    error.retry_after = float(retry_after) if retry_after.isdecimal() else 0
    return error
