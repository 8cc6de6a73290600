"""Sends requests to the node that has worked longest, and repeats them where that is safe."""

import json
import logging
import math
import random
import re
import ssl
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from http.client import HTTPConnection, HTTPException, HTTPMessage, HTTPResponse
from typing import Any, NamedTuple
from urllib.parse import urlencode

from ._errors import AuthError, HadronError, InvalidError, Outcome, UnavailableError, refusal
from ._node import SILENCE, Node, readable

log = logging.getLogger("hadron")

_MAX_BODY = 8 << 20
_SLOWEST_BYTES_PER_SECOND = 250_000


@dataclass(frozen=True)
class Request:
    path: str
    query: Mapping[str, object]
    body: bytes | None = b""
    """None makes it a GET."""
    content_type: str = "application/json"
    timeout: int = 10
    """The seconds for which the node may wait for the cluster."""


class Answer(NamedTuple):
    json: Any
    headers: HTTPMessage
    node: Node


class Transport:
    def __init__(self, nodes: list[Node], token: Callable[[], str] | None, timeout: float) -> None:
        self.nodes = nodes
        self.timeout = timeout
        self._token = token
        self._quiet_until: dict[str, float] = {}

    def call(self, request: Request, *, repeatable: bool, waits: float = 0) -> Answer:
        """Tries until the timeout, plus the time that the request `waits` on purpose.

        After an unknown outcome, only a repeatable request is sent again.
        """
        deadline = time.monotonic() + self.timeout + waits
        in_doubt = False
        failures = 0
        while True:
            left = max(1, math.ceil(deadline - time.monotonic()))
            token = ""
            try:
                token = self.token()
                return self.send(replace(request, timeout=min(left, request.timeout) if repeatable else left), token)
            except HadronError as error:
                failures += 1
                if in_doubt := in_doubt or error.outcome is Outcome.UNKNOWN:
                    error.outcome = Outcome.UNKNOWN
                pause = self.pause(error, failures)
                allowed = (repeatable or not in_doubt) and time.monotonic() + pause < deadline
                if not allowed or not self._may_pass(error, failures, token):
                    raise
                self.warn(error.code, f"{request.path} failed; trying again: {error}")
            time.sleep(pause)

    def _may_pass(self, error: HadronError, failures: int, token: str) -> bool:
        if error.status == 401:
            with suppress(UnavailableError):
                return self.token() != token
        return isinstance(error, UnavailableError) or (error.code == "TLS" and failures < len(self.nodes))

    def pause(self, error: HadronError, failures: int) -> float:
        if failures < len(self.nodes) and error.status != 429:
            return 0
        return error.retry_after + min(0.05 * (1 << min(failures, 6)), SILENCE) * random.uniform(0.5, 1)

    def token(self) -> str:
        if self._token is None:
            return ""
        try:
            return checked_token(self._token())
        except Exception as cause:
            raise UnavailableError("NO_TOKEN", f"cannot get the token: {cause}") from cause

    def send(self, request: Request, token: str) -> Answer:
        """Makes one attempt."""
        if len(request.body or b"") > _MAX_BODY:
            raise InvalidError("TOO_LARGE", "the request has more than the 8 MiB that HTTP carries")
        node = min(self.nodes, key=lambda node: node.failed_at)
        started = time.monotonic()
        connection = None
        try:
            connection = node.borrow()
            with self._exchange(node, connection, request, token) as response:
                body = response.read()
        except BaseException as cause:
            if connection:
                connection.close()
            if not isinstance(cause, OSError | HTTPException):
                raise
            node.failed(silent=isinstance(cause, TimeoutError))
            node.close()
            raise _unanswered(node, cause, sent=connection is not None) from cause
        node.give_back(connection)
        if time.monotonic() - started < SILENCE:
            node.patience = SILENCE
        if response.status in (200, 202):
            with suppress(ValueError):
                for note in json.loads(response.headers.get("Hadron-Notes", "[]")):
                    self.warn(note, f"{request.path}: {note}")
                return Answer(json.loads(body), response.headers, node)
        error = refusal(node.url, response.status, body, response.headers.get("Retry-After", ""))
        if response.status >= 429 or error.code == "FOREIGN_ANSWER":
            node.failed()
        raise error

    def _exchange(self, node: Node, connection: HTTPConnection, request: Request, token: str) -> HTTPResponse:
        query: dict[str, object] = {"timeout": f"{request.timeout}s"}
        for name, value in request.query.items():
            if value is not None:
                query[name] = str(value).lower() if isinstance(value, bool) else value
        target = f"{node.prefix}/api/v1{request.path}?{urlencode(query, doseq=True)}"
        headers = {"Content-Type": request.content_type} | ({"Authorization": f"Bearer {token}"} if token else {})
        patience = node.patience + len(request.body or b"") / _SLOWEST_BYTES_PER_SECOND
        connection.sock.settimeout(request.timeout + patience - SILENCE)
        connection.request("GET" if request.body is None else "POST", target, request.body, headers)
        if not readable(connection, SILENCE):
            # A node that is cut off from the cluster holds each publish until its timeout.
            node.failed()
            self.warn(node.url, f"Still waiting for {node.url} to answer {request.path}")
        return connection.getresponse()

    def warn(self, subject: str, text: str) -> None:
        """Logs at most one line about a subject in ten seconds."""
        now = time.monotonic()
        if self._quiet_until.get(subject, now) <= now:
            self._quiet_until = {key: end for key, end in self._quiet_until.items() if end > now} | {subject: now + 10}
            log.warning("%s", text)

    def close(self) -> None:
        for node in self.nodes:
            node.close()


def checked_token(text: str) -> str:
    # The error of http.client would quote the token.
    if not re.fullmatch(r"[!-~]+", token := text.strip()):
        raise ValueError("the token is empty, or has a character that no token has")
    return token


def _unanswered(node: Node, cause: Exception, *, sent: bool) -> HadronError:
    if sent:
        return UnavailableError("NO_ANSWER", f"{node.url} has not answered: {cause}", Outcome.UNKNOWN)
    if type(cause) in (ssl.SSLError, ssl.SSLCertVerificationError):
        return AuthError("TLS", f"no TLS connection to {node.url}: {cause}")
    return UnavailableError("UNREACHABLE", f"cannot reach {node.url}: {cause}")
