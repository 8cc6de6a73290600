"""The connections to one node."""

import os
import selectors
import ssl
import time
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from urllib.parse import urlsplit

SILENCE = 2.0
"""A longer wait is logged, and a node that is silent for longer than expected is left."""

_FRESH = 1.0

# For one socket, poll takes one system call where epoll takes four.
_Selector = getattr(selectors, "PollSelector", selectors.DefaultSelector)


class Node:
    """Lends connections that have just answered.

    A publish into a dead connection, or to a frozen node, would have an unknown outcome. So a connection
    that is new or has been idle first gets a request without an effect.
    """

    def __init__(self, url: str, tls: Callable[[], ssl.SSLContext]) -> None:
        parts = urlsplit(url)
        if parts.scheme not in ("http", "https") or not parts.hostname or "@" in parts.netloc or parts.port == 0:
            raise ValueError("a URL names the admin port of a node, without a password: http://localhost:7480")
        self.prefix = parts.path.rstrip("/").removesuffix("/api/v1")
        self.url = f"{parts.scheme}://{parts.netloc}{self.prefix}"
        self.secure = parts.scheme == "https"
        self.failed_at = float("-inf")
        self.patience = SILENCE
        self._address = parts.netloc
        self._tls = tls
        self._idle: deque[tuple[HTTPConnection, float, int]] = deque()

    def borrow(self) -> HTTPConnection:
        connection, fresh = self._take()
        try:
            if not fresh:
                connection.request("GET", f"{self.prefix}/health")
                with connection.getresponse() as response:
                    response.read()
                if response.status in (502, 503, 504):
                    raise HTTPException(f"its proxy answered {response.status}")
            if connection.sock is None:
                connection.connect()
        except BaseException:
            connection.close()
            raise
        return connection

    def _take(self) -> tuple[HTTPConnection, bool]:
        with suppress(IndexError):
            while True:
                connection, used_at, process = self._idle.pop()
                # After a fork, the socket belongs to the parent. A readable one was closed by the other side.
                if process == os.getpid() and not readable(connection, 0):
                    connection.sock.settimeout(self.patience)
                    return connection, time.monotonic() - used_at < _FRESH
                connection.close()
        if self.secure:
            return HTTPSConnection(self._address, timeout=self.patience, context=self._tls()), False
        return HTTPConnection(self._address, timeout=self.patience), False

    def give_back(self, connection: HTTPConnection) -> None:
        if connection.sock is not None:
            self._idle.append((connection, time.monotonic(), os.getpid()))

    def failed(self, *, silent: bool = False) -> None:
        """Puts the node last. A silent one stays last for a while, and then gets more time: it may be slow."""
        self.failed_at = max(self.failed_at, time.monotonic() + (15 if silent else 0))
        if silent:
            self.patience = min(2 * self.patience, 16)

    def close(self) -> None:
        with suppress(IndexError):
            while True:
                self._idle.pop()[0].close()


def readable(connection: HTTPConnection, seconds: float) -> bool:
    with _Selector() as selector:
        selector.register(connection.sock, selectors.EVENT_READ)
        return bool(selector.select(seconds))
