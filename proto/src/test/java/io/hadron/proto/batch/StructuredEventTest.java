package io.hadron.proto.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StructuredEventTest {
    private static final RecordHeader MODE =
            header("content-type", "Application/CloudEvents+JSON;charset=utf-8");

    private static RecordHeader header(String name, String value) {
        return new RecordHeader(name, value.getBytes(UTF_8));
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    private static RecordView stored(byte[] value, List<RecordHeader> headers) {
        BatchReader reader = new BatchReader(new BatchCodec(), Integer.MAX_VALUE);
        reader.open(BatchView.of(BatchBuilder.single(5, null, value, headers), 0));
        assertThat(reader.next()).isTrue();
        return reader.record();
    }

    private static RecordView unwrapped(String text) {
        return UnwrappedRecord.of(stored(json(text), List.of(MODE)));
    }

    @Test
    void attributesBecomeHeadersAndJsonDataKeepsItsBytes() {
        String data = "{'a': [1.50, -2e+3, {}, [], {'b':null,'c':[true]}, '}\\'']}";
        RecordView event =
                UnwrappedRecord.of(
                        stored(
                                json(
                                        " {'data':"
                                                + data
                                                + ",'type':'a\\u002eb','n':7,'txId':'5','a b':[1],'subject':null,'partitionkey':'k'}\n"),
                                List.of(header("ce_n", "old"), MODE, header("traceparent", "t"))));

        assertThat(event.copyValue()).isEqualTo(json(data));
        assertThat(event.copyKey()).isEqualTo(json("k"));
        assertThat(event.memory().slice(event.valueAt(), event.valueSize()))
                .isEqualTo(event.value());
        assertThat(event.headers())
                .extracting(header -> header.key() + "=" + new String(header.value(), UTF_8))
                .containsExactly(
                        "ce_type=a.b",
                        "ce_n=7",
                        "ce_txid=5",
                        "ce-a b=[1]",
                        "ce_partitionkey=k",
                        "content-type=application/json",
                        "traceparent=t");
    }

    @Test
    void textAndBase64AreDecoded() {
        assertThat(unwrapped("{'type':'t','data':'a'}").copyValue()).isEqualTo(json("'a'"));
        assertThat(unwrapped("{'type':'t','data':null}").hasValue()).isFalse();
        assertThat(
                        unwrapped(
                                        "{'type':'t','datacontenttype':'text/xml','data':'ü\\n\\ud83d\\ude00\\/'}")
                                .copyValue())
                .isEqualTo("ü\n😀/".getBytes(UTF_8));
        for (int size = 0; size < 70; size++) {
            byte[] bytes = new byte[size];
            new Random(size).nextBytes(bytes);
            String text = Base64.getEncoder().encodeToString(bytes).replace("/", "\\/");
            RecordView event = unwrapped("{'type':'t','data_base64':'" + text + "'}");
            assertThat(event.valueSize()).isEqualTo(size);
            assertThat(event.copyValue()).isEqualTo(bytes);
        }
    }

    @Test
    void aMalformedOrOversizedEventStaysAPlainRecord() {
        List<String> bad =
                new ArrayList<>(
                        List.of(
                                "",
                                "{}",
                                "[{'type':'t'}]",
                                "{'type':''}",
                                "{'type':1}",
                                "{'type':'t'} x",
                                "{'type':'t','type':'u'}"));
        for (String field :
                List.of(
                        "",
                        "'data':01",
                        "'data':[1,]",
                        "'data':{'a'}",
                        "'data':[1}",
                        "'data':tru",
                        "'data':'\\x'",
                        "'data':'\n'",
                        "'data':1,'data_base64':''",
                        "'data_base64':'a'",
                        "'data_base64':'a=bc'",
                        "'data_base64':'*abc'",
                        "'data_base64':7",
                        "'data':" + "[".repeat(100_000) + "]".repeat(100_000),
                        "'id':'" + "x".repeat(256 << 10) + "'",
                        IntStream.range(0, 1_000)
                                .mapToObj(i -> "'a" + i + "':1")
                                .collect(Collectors.joining(",")))) {
            bad.add("{'type':'t'," + field + "}");
        }
        assertThat(bad).noneMatch(text -> unwrapped(text) instanceof UnwrappedRecord);
    }

    @Test
    void noDamageMakesItThrow() {
        byte[] whole =
                json(
                        "{'type':'t','datacontenttype':'a/b','x':[{'y':-1.5e3}],'data':'\\ud83d\\ude00\\n'}");
        for (int at = 0; at < whole.length; at++) {
            assertThat(StructuredEvent.of(ByteBuffer.wrap(whole, 0, at), List.of(MODE))).isNull();
            for (int value = 0; value < 256; value++) {
                byte[] damaged = whole.clone();
                damaged[at] = (byte) value;
                StructuredEvent event = StructuredEvent.of(ByteBuffer.wrap(damaged), List.of(MODE));
                if (event != null && event.dataSize() >= 0) {
                    assertThat(event.data().remaining()).isEqualTo(event.dataSize());
                }
            }
        }
    }

    @Test
    void onlyTheContentTypeAnnouncesTheMode() {
        for (List<RecordHeader> headers :
                List.of(
                        List.<RecordHeader>of(),
                        List.of(header("content-type", "application/cloudevents+jsonl")),
                        List.of(header("content-type", "application/cloudevents-batch+json")),
                        List.of(header("ce_type", "own")))) {
            RecordView record = stored(json("{'type':'t'}"), headers);
            assertThat(UnwrappedRecord.of(record)).isSameAs(record);
        }
    }

    @Test
    void repeatedAttributesYieldToThoseOfTheValue() {
        RecordView record =
                stored(json("{'type':'t','data':1}"), List.of(header("ce_type", "own"), MODE));

        RecordView event = UnwrappedRecord.of(record);

        assertThat(event.copyValue()).isEqualTo(json("1"));
        assertThat(event.headers())
                .extracting(header -> header.key() + "=" + new String(header.value(), UTF_8))
                .containsExactly("ce_type=t", "content-type=application/json");
        assertThat(UnwrappedRecord.of(record, false)).isSameAs(record);
    }

    @Test
    void theWorkIdAndTheCountOfRedrivesStayValid() {
        byte[] value = json("{'type':'t','data':1}");
        UUID work = WorkIds.of("a");
        List<RecordHeader> headers =
                new ArrayList<>(
                        List.of(
                                MODE,
                                header(
                                        ReservedHeaders.REDRIVEN_SUM,
                                        RedriveAddress.checksum(null, ByteBuffer.wrap(value)))));
        WorkIds.stamp(work, 5, null, ByteBuffer.wrap(value), headers);

        RecordView event = UnwrappedRecord.of(stored(value, headers));

        assertThat(WorkIds.read(event)).isEqualTo(work);
        assertThat(UTF_8.decode(event.header(ReservedHeaders.REDRIVEN_SUM)).toString())
                .isEqualTo(RedriveAddress.checksum(null, event.value()));
        assertThat(WorkIds.read(UnwrappedRecord.of(stored(json("{'type':'t','data':2}"), headers))))
                .isNull();
    }
}
