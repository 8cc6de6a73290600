package io.hadron.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.RawClient;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BadFramesTest {
    @AutoClose private static ScriptedPort port;

    @BeforeAll
    static void open() throws Exception {
        port = new ScriptedPort("");
    }

    @ParameterizedTest
    @CsvSource({
        "47455420 2f204854 54502f31, speaks HTTP",
        "00000020 7b3a91c4 01000000, Hadron's own protocol",
        "ffffffff, a frame of -1 bytes",
        "00000000, a frame of 0 bytes",
        "06500001, a frame of 105906177 bytes",
        "01000001 0001000c 00000001, 'Fetch has 16777217 bytes, and the limit is 16777216'",
        "00010001 00120000 00000001, 'ApiVersions has 65537 bytes, and the limit is 65536'",
        "0000000a 03e70000 00000001 ffff, the request with key 999 is not offered",
        "0000000a 001e0001 00000001 ffff, the request CreateAcls is not offered",
        "0000000a 00000002 00000001 ffff, 'Produce is offered in the versions 3 to 13, not 2'",
        "0000000a 00010004 00000001 ffff, Fetch v4 is malformed",
        "00000016 00000003 00000001 ffff ffff 0001 00000000 7fffffff, Produce v3 is malformed"
    })
    void theConnectionClosesWithOneLineThatNamesTheCause(String hex, String cause) {
        RawClient client = port.connect();
        client.write(HexFormat.of().parseHex(hex.replace(" ", "")));
        assertClosed(client, cause);
    }

    @Test
    void aMillionFieldsAreTooMany() {
        RawClient client = port.connect();
        var half =
                new ForgottenTopic()
                        .setPartitions(Collections.nCopies(FieldReader.MAX_FIELDS / 2, 1));
        client.send(new FetchRequestData().setForgottenTopicsData(List.of(half, half)), 11);
        assertClosed(client, "fields");
    }

    @Test
    void aPublishMayBeLargerThanOtherFrames() throws Exception {
        RawClient client = port.connect();
        client.send(Requests.produce("t", 17 << 20), Requests.VERSION);
        port.next().fail(Errors.MESSAGE_TOO_LARGE);
        assertThat(client.receive().errorCounts()).containsOnlyKeys(Errors.MESSAGE_TOO_LARGE);
    }

    private static void assertClosed(RawClient client, String cause) {
        assertThat(client.isClosedByNode()).isTrue();
        assertThat(port.log.lines())
                .filteredOn(line -> line.contains(":" + client.socket().getLocalPort() + " "))
                .singleElement()
                .asString()
                .contains(cause);
    }
}
