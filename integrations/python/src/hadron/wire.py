"""Generated from the records of the HTTP API by ApiTypesTest. Do not edit."""

from typing import Any, Literal, NotRequired, TypeAlias, TypedDict


class ProblemRow(TypedDict):
    """A mistake in a document."""

    file: str
    """empty if the problem has no place"""
    line: int
    """counts from 1; 0 = unknown"""
    code: str
    """a stable name for the kind of mistake"""
    message: str
    advice: str
    """how to mend it; may be empty"""


class ErrorDetails(TypedDict):
    """The reason why a request has failed."""

    code: str
    """a stable name for the cause, such as `UNKNOWN_STREAM`"""
    message: str
    """for people; its words may change"""
    advice: str
    """what to do next; may be empty"""
    outcome: Literal["DEFINITE", "UNKNOWN"]
    """DEFINITE = the request had no effect; UNKNOWN = it may have had one"""
    problems: list[ProblemRow]
    """the mistakes in documents, if any"""


class ReceiptRow(TypedDict):
    """The place of a published record."""

    stream: str
    """the name with its namespace"""
    partition: int
    offset: int
    duplicate: bool
    """true if the stream had the record already, and did not store it again"""
    transaction: NotRequired[str]
    """the id of the transaction, if the records were published atomically"""


class FailureBody(TypedDict):
    """The answer to a request that has failed."""

    error: ErrorDetails
    result: NotRequired[Any]
    """the usual answer of the route, if the request has run in part"""
    receipts: NotRequired[list[ReceiptRow | None]]
    """after a publish: the receipt of each record, or null if it is not confirmed"""


class ChangeReportSummary(TypedDict):
    """The number of objects for each action."""

    create: int
    """new objects"""
    change: int
    """objects that are changed in place"""
    replace: int
    """objects that are deleted and created again"""
    delete: int
    """deleted objects"""
    none: int
    """unchanged objects"""


ChangeRowField = TypedDict("ChangeRowField", {
    "field": str,
    "from": str,
    "to": str,
})
"""The old and the new value of a field."""


class ChangeRow(TypedDict):
    """The change of one object."""

    action: Literal["create", "change", "replace", "delete", "none"]
    """`replace` deletes the object, and creates it again"""
    object: str
    """such as `Stream/shop/orders`"""
    kind: str
    """the kind of the object"""
    namespace: str
    """its namespace; empty for a kind outside namespaces"""
    name: str
    """its name"""
    losesData: bool
    """whether the change deletes data, and so must be allowed by name"""
    loss: str
    """the data that is deleted, for people; empty = none"""
    fields: list[ChangeRowField]
    """the fields that differ"""
    warnings: NotRequired[list[str]]
    """the promises that the change breaks, such as the order of keys; missing if there are none"""


class ChangeReport(TypedDict):
    """Planned or applied changes of objects."""

    applied: bool
    """whether the changes were made; false for a plan"""
    version: int
    """the version of the metadata after the request; 0 if there was nothing to delete"""
    summary: ChangeReportSummary
    """the number of objects for each action"""
    changes: list[ChangeRow]
    """one for each object, also for an unchanged one"""
    problems: list[ProblemRow]
    """all problems; with any of them, nothing is applied"""


RecordKey: TypeAlias = str | None
"""A text, or Base64 if keyEncoding says so."""


RecordValue: TypeAlias = str | None | float | bool | list[Any] | dict[str, Any]
"""A text, or Base64 if valueEncoding says so; null = none. Only jsonValues=true brings other JSON."""


class BinaryHeader(TypedDict):
    """A value that is not UTF-8."""

    base64: str


HeaderValue: TypeAlias = str | None | BinaryHeader
"""The value of one header."""


RecordHeaders: TypeAlias = dict[str, HeaderValue | list[HeaderValue]]
"""The value of each header, or the values of a repeated one."""


class SchemaNote(TypedDict):
    """The schema that a key or value names."""

    id: int
    """the schema's id in the registry"""
    format: NotRequired[Literal["avro", "protobuf", "json"]]
    """present if the key or value is shown as JSON"""
    error: NotRequired[str]
    """present if it is shown as bytes: the cause"""


class RecordPreview(TypedDict):
    """A record of a stream, or its beginning."""

    stream: str
    """the name with its namespace"""
    partition: int
    offset: int
    """negative for a value of a pipeline that is in no stream"""
    term: int
    """the term of the leader that wrote the record"""
    timestamp: int
    """milliseconds since 1970"""
    key: RecordKey
    """null = none"""
    keyEncoding: NotRequired[Literal["base64"]]
    """present if the key is not UTF-8"""
    value: RecordValue
    valueEncoding: NotRequired[Literal["base64"]]
    """present if the value is not UTF-8"""
    valueText: NotRequired[str]
    """the exact text of an embedded value, if embedding has changed it"""
    headers: RecordHeaders
    """by name; a repeated name has a list of values"""
    headerOrder: NotRequired[list[str]]
    """the name of each header, if the object cannot show their order"""
    attempt: int
    """counts the deliveries to a group from 1; 0 = not delivered by a group"""
    recordId: NotRequired[str]
    """names the record among all others, for deduplication"""
    cut: NotRequired[bool]
    """true if a part of key, value or headers is left out"""
    valueBytes: NotRequired[int]
    """the size of the whole value, if the record is cut; -1 = unknown"""
    tooLarge: NotRequired[bool]
    """true if the record is too large to be read over HTTP"""
    keySchema: NotRequired[SchemaNote]
    """present if decoding was asked for, and the key names a schema"""
    valueSchema: NotRequired[SchemaNote]
    """the same for the value"""


class ReceivedMessage(TypedDict):
    """A message of a group."""

    stream: str
    """the name with its namespace"""
    partition: int
    offset: int
    """negative for a value of a pipeline that is in no stream"""
    term: int
    """the term of the leader that wrote the record"""
    timestamp: int
    """milliseconds since 1970"""
    key: RecordKey
    """null = none"""
    keyEncoding: NotRequired[Literal["base64"]]
    """present if the key is not UTF-8"""
    value: RecordValue
    valueEncoding: NotRequired[Literal["base64"]]
    """present if the value is not UTF-8"""
    valueText: NotRequired[str]
    """the exact text of an embedded value, if embedding has changed it"""
    headers: RecordHeaders
    """by name; a repeated name has a list of values"""
    headerOrder: NotRequired[list[str]]
    """the name of each header, if the object cannot show their order"""
    attempt: int
    """counts the deliveries to a group from 1; 0 = not delivered by a group"""
    recordId: NotRequired[str]
    """names the record among all others, for deduplication"""
    ticket: str
    """settles the message, on any node"""


class RecordRow(TypedDict):
    """A record of a stream."""

    stream: str
    """the name with its namespace"""
    partition: int
    offset: int
    """negative for a value of a pipeline that is in no stream"""
    term: int
    """the term of the leader that wrote the record"""
    timestamp: int
    """milliseconds since 1970"""
    key: RecordKey
    """null = none"""
    keyEncoding: NotRequired[Literal["base64"]]
    """present if the key is not UTF-8"""
    value: RecordValue
    valueEncoding: NotRequired[Literal["base64"]]
    """present if the value is not UTF-8"""
    valueText: NotRequired[str]
    """the exact text of an embedded value, if embedding has changed it"""
    headers: RecordHeaders
    """by name; a repeated name has a list of values"""
    headerOrder: NotRequired[list[str]]
    """the name of each header, if the object cannot show their order"""
    attempt: int
    """counts the deliveries to a group from 1; 0 = not delivered by a group"""
    recordId: NotRequired[str]
    """names the record among all others, for deduplication"""


TaskInput: TypeAlias = RecordRow | list[RecordRow]
"""One record, or a list of them."""


class TaskLineCause(TypedDict):
    """The reason why an onFailure stage runs."""

    cancelled: bool
    """true if the instance was cancelled"""
    stage: str
    """the stage that has failed"""
    reason: str
    uncertain: bool
    """true if the failed stage may have had its effect"""
    idempotencyKey: NotRequired[str]
    """the key of the task whose effect is uncertain"""


class ReceivedTask(TypedDict):
    """A task of a stage."""

    pipeline: str
    """the name with its namespace"""
    stage: str
    instance: str
    """the id of the instance"""
    attempt: int
    """counts from 1"""
    idempotencyKey: str
    """equal in all attempts of the task; pass it to other systems"""
    deadline: str
    """the attempt fails unless it is settled or extended by then"""
    cancelling: bool
    """true if the instance is being cancelled with compensation"""
    root: RecordRow
    """the event that has started the instance"""
    inputs: dict[str, TaskInput]
    """by name"""
    index: NotRequired[int]
    """the place of the item in its list, if the stage runs for each item"""
    item: NotRequired[RecordRow]
    """the item, if the stage runs for each item"""
    cause: NotRequired[TaskLineCause]
    """present in an onFailure stage"""
    ticket: str
    """settles the task, on any node"""


class NewRecord(TypedDict):
    """A record that a worker sends."""

    key: NotRequired[RecordKey]
    keyEncoding: NotRequired[Literal["base64"]]
    value: NotRequired[Any]
    """a text, or any other JSON, which is sent as its text"""
    valueEncoding: NotRequired[Literal["base64"]]
    valueText: NotRequired[str]
    """the exact text of a JSON value"""
    headers: NotRequired[RecordHeaders]
    """by name; a list of values repeats the name"""
    headerOrder: NotRequired[list[str]]
    """the name of each header, in their order"""
    timestamp: NotRequired[int]
    """milliseconds since 1970"""
    id: NotRequired[Any]
    """the id for a stream that drops duplicates: a text or a number"""
    type: NotRequired[str]
    """makes the record a CloudEvent of this type"""


TaskOutput: TypeAlias = NewRecord | list[NewRecord]
"""One record, or a list of them."""


class SettleEntryNotice(TypedDict):
    """A message for a topic."""

    topic: str
    key: NotRequired[RecordKey]
    keyEncoding: NotRequired[Literal["base64"]]
    value: NotRequired[Any]
    """a text, or any other JSON, which is sent as its text"""
    valueEncoding: NotRequired[Literal["base64"]]
    valueText: NotRequired[str]
    """the exact text of a JSON value"""
    headers: NotRequired[RecordHeaders]
    """by name; a list of values repeats the name"""
    headerOrder: NotRequired[list[str]]
    """the name of each header, in their order"""
    timestamp: NotRequired[int]
    """milliseconds since 1970"""
    id: NotRequired[Any]
    """the id for a stream that drops duplicates: a text or a number"""
    type: NotRequired[str]
    """makes the record a CloudEvent of this type"""


class SettleEntry(TypedDict):
    """A ticket with one verdict."""

    ticket: str
    """as a receive has returned it"""
    idempotencyKey: NotRequired[str]
    """if given, it must be that of the ticket's task"""
    ack: NotRequired[bool]
    """true = the work is done"""
    outputs: NotRequired[dict[str, TaskOutput]]
    """the task is done, with these outputs by name"""
    notices: NotRequired[list[SettleEntryNotice]]
    """topic messages to send when the task is done"""
    reply: NotRequired[NewRecord]
    """the answer to a request"""
    fail: NotRequired[str]
    """the attempt has failed for this reason; the back-off gives the delay"""
    retryAfter: NotRequired[str]
    """the attempt has failed; the next one comes after this time, such as 30s"""
    reason: NotRequired[str]
    """the reason for retryAfter"""
    reject: NotRequired[str]
    """no further attempt can succeed, for this reason"""
    extend: NotRequired[str]
    """the work needs this much more time, such as 30s"""


class SettleResult(TypedDict):
    """The result of one verdict."""

    ticket: str
    result: str
    """OK = it is stored; STALE_DELIVERY = the ticket is no longer valid; UNAVAILABLE = settle it again; UNKNOWN = it may be stored; otherwise the code of a refusal"""
    alreadyApplied: NotRequired[bool]
    """true if an earlier request has stored this verdict"""
    noticesDropped: NotRequired[bool]
    """true if the task is done, but its notices were not sent"""
    deadline: NotRequired[str]
    """the new deadline of an extended task, in ISO 8601"""
    cancelling: NotRequired[bool]
    """whether the instance of an extended task is being cancelled"""
    outcome: NotRequired[Literal["DEFINITE", "UNKNOWN"]]
    """after a failure: DEFINITE = the verdict is not stored; UNKNOWN = it may be"""
    message: NotRequired[str]
    """the cause of a failure, for people"""
    advice: NotRequired[str]
    """what to do after a failure"""
