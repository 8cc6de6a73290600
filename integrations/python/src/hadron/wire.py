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


class InstanceStageOutput(TypedDict):
    """The place of an output."""

    name: str
    """the name of the output"""
    stream: str
    """empty = only later stages get the output"""
    partition: int
    """of that stream"""
    offset: int
    """-1 while it is on its way, or if a leader change has lost the offset"""
    placed: bool
    """whether it is in its stream"""
    count: int | None
    """the records of a list, whose place is that of its first record; null = no list"""


class CallLink(TypedDict):
    """The other end of a call."""

    pipeline: str
    """the name with its namespace"""
    id: str | None
    """of the instance; null while the call is on its way"""
    stage: str
    """the stage that calls"""
    index: int | None
    """the item of that stage; null = it has no each"""
    state: str
    """of the calling task; empty in a link to the caller"""


class InstanceStage(TypedDict):
    """One stage of an instance."""

    name: str
    """the name of the stage"""
    state: Literal["PENDING", "READY", "RUNNING", "WAITING", "PARKED", "DONE", "SKIPPED", "FAILED", "STOPPED"]
    """PENDING waits for other stages, READY for a worker, WAITING for an event or a time, and PARKED for an operator"""
    attempts: int
    """the number of its attempts"""
    at: str | None
    """the start of the running attempt, the end of the back-off, or the time limit of a wait"""
    worker: str
    """of the last attempt; empty = none"""
    detail: str
    """why the stage is SKIPPED or STOPPED, or is held back; otherwise empty"""
    items: int | None
    """the number of items; null unless the stage has each, and has begun"""
    itemsDone: int
    """items that have succeeded"""
    itemsGivenUp: int
    """items that are parked, or left to an onFailure stage"""
    uncertain: bool
    """whether an attempt may have had its effect, although it gave no result"""
    idempotencyKey: str
    """empty for a wait, and for a stage with each but without items"""
    index: int | None
    """the item that has this key, a parked one if there is any"""
    inputs: list[str]
    """root for the event, and stage.output for the others"""
    awaits: list[str]
    """the event types of a WAITING stage; empty if it only sleeps"""
    waitsFor: list[str]
    """stages and outputs that are not done"""
    outputs: list[InstanceStageOutput]
    """of a stage that is done"""
    round: NotRequired[int]
    """the current round, if the stage lies in a loop"""
    calls: NotRequired[str]
    """the pipeline that the stage calls, with its namespace"""
    children: NotRequired[list[CallLink]]
    """the instances that it has called; of a long list, only the first open ones"""


class InstanceStep(TypedDict):
    """One line of the timeline of an instance."""

    at: str
    """when it happened"""
    kind: Literal["DONE", "FAILED", "PARKED", "RETRIED", "CANCELLED", "RERUN", "DEAD_LETTERED", "RECEIVED", "GIVEN_UP", "COMPENSATING", "REVISED", "INTERRUPTED", "RESOLVED", "REDRIVEN", "POSTPONED", "DROPPED", "LATE_RESULT", "ROUND", "IGNORED"]
    """what happened. INTERRUPTED is an attempt that the broker has ended, and does not count"""
    stage: str
    """empty = the whole instance"""
    attempt: int
    """from 1; 0 for a wait; for RERUN and ROUND, the number of the new run or round; for POSTPONED, the number of such answers so far"""
    tookMs: int
    """the duration of the attempt"""
    who: str
    """the worker, or the operator's client"""
    text: str
    """details, such as the reason of a failure"""
    index: int | None
    """of the item, from 0; null = the line is not about an item"""
    cause: NotRequired[Literal["EVENT_NOT_KEPT", "AWAITED_EVENT_NOT_KEPT", "WAIT_WITHOUT_KEY"]]
    """only for a failure that a retry alone cannot mend"""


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
    """names the record among all others"""
    redrives: NotRequired[int]
    """how often the record was sent back from a dead-letter stream, if ever"""
    originalId: NotRequired[str]
    """the id that a redriven record had at first"""
    workId: NotRequired[str]
    """the id by which to drop repeated work; a redrive and a restore keep it"""
    addressee: NotRequired[str]
    """the only group or pipeline that gets the record, as Kind/name"""


class InstanceValue(TypedDict):
    """The event of an instance, or one record of an output."""

    name: str
    """root for the event, or stage.output"""
    index: NotRequired[int]
    """the position in a list, from 0, which need not be the index of an item"""
    bytes: int
    """the size of the whole value; 0 if it is unknown"""
    missing: NotRequired[str]
    """why there is no record"""
    record: NotRequired[RecordRow]
    """absent if it cannot be shown"""
    cut: NotRequired[bool]
    """the record has only the beginning of its value"""


class InstanceHistory(TypedDict):
    """An instance with its stages and its timeline."""

    pipeline: str
    """as namespace/name"""
    id: str
    """partition/offset of its event"""
    run: int
    """1, or more after reruns"""
    state: Literal["BEHIND_KEY", "DELAYED", "QUEUED", "RUNNING", "WAITING", "PARKED", "DONE", "COMPENSATED", "CANCELLED", "DEAD_LETTERED"]
    """it has ended if it is DONE, COMPENSATED, CANCELLED or DEAD_LETTERED"""
    at: str
    """the parked stages, or else those that are ready, running or waiting; joined by commas"""
    revision: int
    """the revision of the pipeline that it follows"""
    key: str | None
    """of its event, cut after 256 bytes; null = none, or hidden from the caller"""
    type: str | None
    """the CloudEvents type of its event, like key"""
    eventId: str | None
    """the CloudEvents id of its event, like key"""
    started: str
    """when it began"""
    ended: str | None
    """null while it is open"""
    ageMs: int
    """the time since its start, by the node's clock"""
    reason: str
    """of its last failure; empty = none, or hidden from the caller"""
    behind: str | None
    """the open instance of the same key just before it"""
    delayedUntil: str | None
    """null unless its event has a delay that is not over"""
    cancelling: bool
    """whether it was cancelled with compensation"""
    stages: list[InstanceStage]
    """the state of each stage"""
    timeline: list[InstanceStep]
    """oldest first. Of many failures in a row, the first and the last two are kept"""
    caller: NotRequired[CallLink]
    """the instance that has called this one"""
    deadline: NotRequired[str]
    """when the pipeline's timeout cancels the instance"""
    tenantFull: bool
    """whether the instance is queued because its tenant has all its places"""
    values: NotRequired[list[InstanceValue]]
    """the event and the outputs; only on request"""


class RetryResult(TypedDict):
    """The result of retrying parked instances."""

    pipeline: str
    """as namespace/name"""
    retried: int
    """the number of instances that run again"""
    unfit: NotRequired[int]
    """instances that stay parked, because the newest revision does not fit them; only with parked and latest"""
    unfitReason: NotRequired[str]
    """why the revision does not fit one of them; empty if it fits all"""


class CancelResult(TypedDict):
    """The result of cancelling instances."""

    pipeline: str
    """as namespace/name"""
    cancelled: int
    """the number of instances that have ended, or begun to compensate"""
    instances: NotRequired[list[str]]
    """the ids of up to 1,000 of them; only if a key chose them"""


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
    """names the record among all others"""
    redrives: NotRequired[int]
    """how often the record was sent back from a dead-letter stream, if ever"""
    originalId: NotRequired[str]
    """the id that a redriven record had at first"""
    workId: NotRequired[str]
    """the id by which to drop repeated work; a redrive and a restore keep it"""
    addressee: NotRequired[str]
    """the only group or pipeline that gets the record, as Kind/name"""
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


RunOutput: TypeAlias = RecordPreview | None | list[RecordPreview | None]
"""One record, or a list of them; null = it could not be read."""


class RunResult(TypedDict):
    """A published event, and its instance if the caller has waited for it."""

    pipeline: str
    """as namespace/name"""
    id: str
    """partition/offset of the event"""
    state: Literal["PUBLISHED", "NONE", "BEHIND_KEY", "DELAYED", "QUEUED", "RUNNING", "WAITING", "PARKED", "DONE", "COMPENSATED", "CANCELLED", "DEAD_LETTERED"]
    """that of the instance; PUBLISHED = none was seen yet; NONE = the event has none"""
    run: NotRequired[int]
    """1, or more after reruns"""
    at: NotRequired[str]
    """the parked stages, or else those that are ready, running or waiting; joined by commas"""
    revision: NotRequired[int]
    """the revision of the pipeline that it follows"""
    key: NotRequired[str | None]
    """of its event, cut after 256 bytes; null = none, or hidden from the caller"""
    type: NotRequired[str | None]
    """the CloudEvents type of its event, like key"""
    eventId: NotRequired[str | None]
    """the CloudEvents id of its event, like key"""
    started: NotRequired[str]
    """when it began"""
    ended: NotRequired[str | None]
    """null while it is open"""
    ageMs: NotRequired[int]
    """the time since its start, by the node's clock"""
    reason: NotRequired[str]
    """of its last failure; empty = none, or hidden from the caller"""
    behind: NotRequired[str | None]
    """the open instance of the same key just before it"""
    delayedUntil: NotRequired[str | None]
    """null unless its event has a delay that is not over"""
    cancelling: NotRequired[bool]
    """whether it was cancelled with compensation"""
    outputs: NotRequired[dict[str, RunOutput | None]]
    """by stage.output: a record, or a list of records. A record that cannot be shown is null"""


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
    """names the record among all others"""
    redrives: NotRequired[int]
    """how often the record was sent back from a dead-letter stream, if ever"""
    originalId: NotRequired[str]
    """the id that a redriven record had at first"""
    workId: NotRequired[str]
    """the id by which to drop repeated work; a redrive and a restore keep it"""
    addressee: NotRequired[str]
    """the only group or pipeline that gets the record, as Kind/name"""
    ticket: str
    """settles the message, on any node"""


class TaskLineOutput(TypedDict):
    """An output that the stage declares."""

    name: str
    """the key in the verdict's outputs"""
    optional: bool
    """whether the handler may leave it out"""
    many: bool
    """whether it is a list of records"""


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
    revision: int
    """of the pipeline's document that the instance runs"""
    declaredOutputs: list[TaskLineOutput]
    """the outputs that this revision declares for the stage"""
    attempt: int
    """counts from 1; a postponed attempt keeps its number"""
    round: int
    """of the stage's loop, from 1; 1 outside any loop"""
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
    later: NotRequired[str]
    """the attempt has had no effect, and does not count; the next one comes after this time"""
    unusable: NotRequired[str]
    """the work is done, but its result cannot be sent, for this reason; a task is parked"""
    reason: NotRequired[str]
    """the reason for retryAfter or later"""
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


class SettleAnswer(TypedDict):
    """The answer to a settle that also receives."""

    results: list[SettleResult]
    """one for each item of the body, in their order"""
    tasks: list[ReceivedTask]
    """the next tasks of the stage"""
    waiting: int
    """further tasks that lacked a worker in the partition of the last one"""
