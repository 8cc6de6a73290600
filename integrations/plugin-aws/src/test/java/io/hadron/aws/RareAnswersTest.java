package io.hadron.aws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.FileStore;
import io.hadron.plugin.Next;
import io.hadron.plugin.Sink;
import io.hadron.plugin.Source;
import io.hadron.plugin.Split;
import io.hadron.pluginfixtures.FakeContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Behaviour of the services that their emulators lack. */
class RareAnswersTest {
    private static final String MD5_OF_A = "0cc175b9c0f1b6a831c399e269772661";

    @AutoClose private final ScriptedService service = new ScriptedService();
    private final FakeContext context = Emulators.context(service.url(), "bucket", "books");

    private void listing(int size, String... keys) {
        service.answer(
                200,
                Stream.of(keys)
                        .map(key ->
                                "<Contents><Key>"
                                        + key
                                        + "</Key><ETag>'e'</ETag><LastModified>2001-01-01T00:00:00Z</LastModified><Size>"
                                        + size
                                        + "</Size></Contents>")
                        .collect(
                                Collectors.joining(
                                        "",
                                        "<ListBucketResult><IsTruncated>false</IsTruncated>",
                                        "</ListBucketResult>")));
    }

    @Test
    void objectsWithEqualAndOldTimesAreListed() throws Exception {
        listing(1, "b");
        listing(1, "a", "b", "c");
        try (Source source = new S3SourceFactory().open(context)) {
            List<Split> first = FakeContext.splits(source);
            assertThat(FakeContext.splits(source))
                    .containsAll(first)
                    .extracting(Split::id)
                    .containsExactly("a@1-978307200-e", "b@1-978307200-e", "c@1-978307200-e");
        }
    }

    @Test
    void allGzipMembersAreReadFromAConnectionThatEndsAfterEach() throws Exception {
        ByteArrayOutputStream member = new ByteArrayOutputStream();
        try (OutputStream zip = new GZIPOutputStream(member)) {
            zip.write("line\n".getBytes(UTF_8));
        }
        int size = 3 * member.size();
        listing(size, "a.gz");
        for (int from = 0; from < size; from += member.size()) {
            String range = "bytes " + from + "-" + (size - 1) + "/" + size;
            service.answers.add(exchange -> {
                exchange.getResponseHeaders().add("Content-Range", range);
                exchange.sendResponseHeaders(206, 0);
                for (byte next : member.toByteArray()) {
                    exchange.getResponseBody().write(next);
                    exchange.getResponseBody().flush();
                }
            });
        }
        try (Source source = new S3SourceFactory().open(context)) {
            assertThat(context.drain(source)).containsExactly("line", "line", "line");
        }
        assertThat(context.permits).isEqualTo(4);
    }

    @Test
    void anIgnoredRangeIsAFailure() {
        service.answer(200, "abc");
        try (FileStore store = new S3Store(context)) {
            assertThatThrownBy(
                            () -> store.open(new FileStore.File("a", 3, Instant.EPOCH, "0-e"), 1))
                    .hasMessageContaining("ignored a range");
        }
    }

    private void queue(String name) {
        context.config.put("queue", name);
        service.answer(200, "{'QueueUrl':'" + service.url() + "/q'}");
    }

    @Test
    void aRepeatedMessageIdIsStoredOnceAndBothReceiptsAreDeleted() throws Exception {
        queue("q");
        String message =
                "{'MessageId':'m','Body':'a','MD5OfBody':'" + MD5_OF_A + "','ReceiptHandle':";
        service.answer(200, "{'Messages':[" + message + "'r0'}," + message + "'r1'}]}");
        service.answer(200, "{'Failed':[{'Id':'0','Code':'ReceiptHandleIsInvalid'}]}");
        try (Source source = new SqsSource(context)) {
            Split split = FakeContext.splits(source).getFirst();
            Next next = context.turn(source, split);
            assertThat(service.requests).hasSize(2);
            assertThatThrownBy(() -> source.committed(split, next))
                    .hasMessageContaining("not deleted 1");
        }
        assertThat(context.values()).containsExactly("a");
        assertThat(idsOfCalls().getLast()).isEqualTo("01");
        assertThat(service.requests.getLast().body()).contains("r0", "r1");
    }

    @Test
    void onlyFailedEntriesAreSentAgainAndNoneOvertakesItsGroup() throws Exception {
        queue("q.fifo");
        service.answer(200, "{" + stored(2) + ",'Failed':[{'Id':'0','Code':'InternalError'}]}");
        service.answer(200, "{" + stored(0) + "}");
        service.answer(200, "{" + stored(1) + "}");
        List<Message> batch =
                FakeContext.messages(
                        Event.record("x", "a"), Event.record("x", "a"), Event.record("y", "a"));
        try (Sink sink = new SqsSink(context)) {
            sink.write(batch, context);
            assertThat(idsOfCalls()).containsExactly("", "02", "0", "1").hasSize(context.permits);

            service.answer(200, "{'Failed':[{'Id':'0','Code':'InvalidParameterValue'}]}");
            assertThatThrownBy(() -> sink.write(batch, context)).isExactlyInstanceOf(Fatal.class);
            IntStream.range(0, 3).forEach(_ -> service.answer(200, "{}"));
            assertThatThrownBy(() -> sink.write(batch, context))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("omits");
        }
    }

    private static String stored(int id) {
        return "'Successful':[{'Id':'" + id + "','MD5OfMessageBody':'" + MD5_OF_A + "'}]";
    }

    private List<String> idsOfCalls() {
        Pattern id = Pattern.compile("\"Id\":\"(\\d)\"");
        return service.requests.stream()
                .map(request ->
                        id.matcher(request.body())
                                .results()
                                .map(found -> found.group(1))
                                .collect(Collectors.joining()))
                .toList();
    }

    private Source kinesis() {
        context.config.put("stream", "s");
        return new KinesisSource(context, () -> Instant.ofEpochSecond(60));
    }

    private void stream(String status) {
        service.answer(
                200,
                "{'StreamDescriptionSummary':{'StreamStatus':'"
                        + status
                        + "','StreamCreationTimestamp':1,'RetentionPeriodHours':1000000}}");
    }

    @Test
    void aStreamBeingCreatedIsAwaitedAndAllPagesOfShardsAreListed() throws Exception {
        stream("CREATING");
        stream("ACTIVE");
        service.answer(200, "{'Shards':[{'ShardId':'a'},{'ShardId':'b'}],'NextToken':'t'}");
        service.answer(
                200,
                "{'Shards':[{'ShardId':'c','ParentShardId':'a','AdjacentParentShardId':'b'}]}");
        try (Source source = kinesis()) {
            assertThatThrownBy(() -> FakeContext.splits(source))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("being created");
            assertThat(FakeContext.splits(source).getLast().after()).containsExactly("a@1", "b@1");
        }
        assertThat(service.requests.getLast().body()).isEqualTo("{\"NextToken\":\"t\"}");
    }

    @Test
    void anExpiredIteratorIsRenewedAfterTheLastRecord() throws Exception {
        Split split = Split.endless("a@1");
        context.checkpoints.put(
                split.id(),
                "v1 time=1970-01-01T00:00:02Z sequence=7 parts=-1 limit=5 iterator=old"
                        .getBytes(UTF_8));
        stream("ACTIVE");
        service.answer(400, "{'__type':'ExpiredIteratorException'}");
        stream("ACTIVE");
        service.answer(200, "{'ShardIterator':'new'}");
        service.answer(200, "{'Records':[],'MillisBehindLatest':10000,'NextShardIterator':'next'}");
        try (Source source = kinesis()) {
            context.turn(source, split);
            assertThat(context.turn(source, split).checkpoint())
                    .asString(UTF_8)
                    .matches("v1 time=2[-0-9T:]+Z sequence=7 parts=-1 limit=5 iterator=next");
        }
        assertThat(service.requests.get(3).body()).contains("AFTER_SEQUENCE_NUMBER", "\"7\"");
    }

    private static String aggregate(int sequence, String hex) {
        HexFormat format = HexFormat.of();
        byte[] data =
                format.parseHex(
                        "f3899ac2"
                                + hex
                                + format.formatHex(Bytes.digest("MD5", format.parseHex(hex))));
        return "{'SequenceNumber':'"
                + sequence
                + "','ApproximateArrivalTimestamp':2,'PartitionKey':'a','Data':'"
                + Base64.getEncoder().encodeToString(data)
                + "'}";
    }

    private void distribution(String strategy) {
        service.answer(
                200,
                "{'StreamDescriptionSummary':{'StreamStatus':'ACTIVE','StreamCreationTimestamp':1,'RetentionPeriodHours':1000000,'RecordDistributionStrategy':'"
                        + strategy
                        + "'}}");
    }

    /** The MD5 of the key y lies in the lower half of the hash keys, and that of x in the upper. */
    @ParameterizedTest
    @CsvSource({
        "USER_PARTITION_KEY, USER_PARTITION_KEY, cd",
        "USER_PARTITION_KEY, AUTO, abcd",
        "AUTO, AUTO, abcd"
    })
    void anAggregateInTheWrongShardIsSkippedUnlessTheStreamIgnoresKeys(
            String atListing, String atReading, String values) throws Exception {
        distribution(atListing);
        service.answer(
                200,
                "{'Shards':[{'ShardId':'a','HashKeyRange':{'StartingHashKey':'0','EndingHashKey':'"
                        + BigInteger.TWO.pow(127)
                        + "'}}]}");
        context.checkpoints.put(
                "a@1",
                "v1 time=1970-01-01T00:00:02Z sequence= parts=-1 limit=5 iterator=i"
                        .getBytes(UTF_8));
        service.answer(
                200,
                "{'Records':["
                        + String.join(
                                ",",
                                // y=a and x=b
                                aggregate(1, "0a01790a01781a0508001a01611a0508011a0162"),
                                // y=c
                                aggregate(2, "0a01791a0508001a0163"),
                                // x=d, with the explicit hash key 7
                                aggregate(3, "0a01781201371a07080010001a0164"))
                        + "]}");
        distribution(atReading);
        try (Source source = kinesis()) {
            assertThat(String.join("", context.drain(source))).isEqualTo(values);
        }
        assertThat(context.counters.getOrDefault("misrouted", 0L))
                .isEqualTo(atReading.equals("AUTO") ? 0L : 1L);
        assertThat(context.note.contains("in any order")).isEqualTo(atListing.equals("AUTO"));
    }

    @ParameterizedTest
    @CsvSource({"AUTO, ab", "USER_PARTITION_KEY, ''"})
    void aRestartedSourceKnowsThatItsBacklogWasPlacedByAuto(String before, String values)
            throws Exception {
        Split split = new Split("a@1", Instant.EPOCH.toString(), Split.ENDLESS, List.of());
        context.checkpoints.put(
                "a@1",
                "v1 time=1970-01-01T00:00:02Z sequence= parts=-1 limit=5 iterator=i"
                        .getBytes(UTF_8));
        distribution(before);
        service.answer(
                200, "{'Records':[],'NextShardIterator':'j','MillisBehindLatest':9000000000000}");
        try (Source source = kinesis()) {
            context.turn(source, split);
        }

        distribution("USER_PARTITION_KEY");
        // y=a and x=b
        service.answer(
                200,
                "{'Records':[" + aggregate(1, "0a01790a01781a0508001a01611a0508011a0162") + "]}");
        service.answer(
                200,
                "{'Shards':[{'ShardId':'a','HashKeyRange':{'StartingHashKey':'0','EndingHashKey':'"
                        + BigInteger.TWO.pow(127)
                        + "'}}]}");
        distribution("USER_PARTITION_KEY");
        try (Source source = kinesis()) {
            context.turn(source, split);
        }
        assertThat(String.join("", context.values())).isEqualTo(values);
    }

    @Test
    void aShardThatExpiredUnreadParks() {
        stream("ACTIVE");
        service.answer(400, "{'__type':'ResourceNotFoundException'}");
        stream("ACTIVE");
        try (Source source = kinesis()) {
            Split split = new Split("a@1", Instant.EPOCH.toString(), Split.ENDLESS, List.of());
            assertThatThrownBy(() -> context.turn(source, split))
                    .isInstanceOf(Fatal.class)
                    .hasMessageContaining("a@1 is gone");
        }
    }
}
