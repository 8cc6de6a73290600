package io.hadron.worker.changes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.worker.changes.ChangeRule.Verdict;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ChangeRuleTest {
    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    private static Verdict judge(RevisionFormat format, String last, String next) throws Exception {
        ChangeRule rule = new ChangeRule("id", "r", format, "", "");
        return rule.judge(
                rule.rowOf(json("{'id':1,'r':" + last + "}")),
                rule.rowOf(json("{'id':1,'r':" + next + "}")));
    }

    private static void assertOrder(RevisionFormat format, String older, String newer, String equal)
            throws Exception {
        assertThat(
                        List.of(
                                judge(format, older, newer),
                                judge(format, newer, older),
                                judge(format, newer, equal),
                                judge(format, equal, newer)))
                .containsExactly(Verdict.CHANGED, Verdict.STALE, Verdict.STALE, Verdict.STALE);
    }

    @Test
    void eachFormatHasItsOrder() throws Exception {
        assertOrder(RevisionFormat.NUMBER, "'9'", "10", "10.0");
        assertOrder(
                RevisionFormat.NUMBER,
                "9007199254740992.1",
                "9007199254740992.2",
                "'9007199254740992.2'");
        assertOrder(RevisionFormat.TEXT, "'10'", "'9'", "9");
        assertOrder(RevisionFormat.VERSION, "'v1.9'", "'1.10'", "'v1.10.0'");
        assertOrder(RevisionFormat.VERSION, "1.9", "1.10", "'1.10'");
        assertOrder(
                RevisionFormat.TIME,
                "'2026-01-01T09:00:00+09:00'",
                "'2026-01-01T01:00:00Z'",
                "'2026-01-01 02:00:00+01:00'");
    }

    @Test
    void orderOfFieldsAndSpellingOfNumbersAreNoChange() throws Exception {
        ChangeRule rule = new ChangeRule("id", "r", RevisionFormat.NUMBER, "a.b, c", "");
        byte[] last = rule.rowOf(json("{'id':1,'r':1,'a':{'b':{'x':1,'y':[2]}}}"));
        assertThat(
                        rule.judge(
                                last,
                                rule.rowOf(
                                        json(
                                                "\ufeff{'id':1,'r':2,'a':{'z':0,'b':{'y':[2],'x':1.0}}}"))))
                .isEqualTo(Verdict.UNCHANGED);
        assertThat(rule.judge(last, rule.rowOf(json("{'id':1,'r':2,'a':{'b':{'x':'1','y':[2]}}}"))))
                .isEqualTo(Verdict.CHANGED);
        assertThat(
                        rule.judge(
                                last,
                                rule.rowOf(
                                        json("{'id':1,'r':2,'a':{'b':{'x':1,'y':[2]}},'c':null}"))))
                .isEqualTo(Verdict.CHANGED);
    }

    @Test
    void recordsWithoutAnIdOrARevisionAreUnreadable() {
        ChangeRule rule = new ChangeRule("id", "r", RevisionFormat.NUMBER, "", "");
        for (String bad :
                List.of(
                        "",
                        "text",
                        "[]",
                        "{'r':1}",
                        "{'id':null,'r':1}",
                        "{'id':1,'r':'x'}",
                        "{'id':1,'r':1} {}",
                        "{'id':1,'r':1e99999999999}",
                        "[".repeat(5_000))) {
            assertThatThrownBy(() -> rule.rowOf(json(bad)), bad)
                    .isInstanceOf(ChangeRule.Unreadable.class);
        }
    }

    @Test
    void storedFormsKeepTheirBytes() {
        assertThat(HexFormat.of().formatHex(Rows.row("abc", "", "7")))
                .isEqualTo("ba7816bf8f01cfea414140de5dae2223" + "e3b0c44298fc1c14" + "37");
        assertThat(
                        HexFormat.of()
                                .formatHex(
                                        new Place(
                                                        1,
                                                        List.of(2L),
                                                        List.of(),
                                                        new RevisionTable.Mark(3, 4, 5))
                                                .task()
                                                .data()))
                .isEqualTo("01%016x%08x%016x%016x%016x%016x".formatted(1, 1, 2, 3, 4, 5));
    }

    @Test
    void timesOfAGivenFormAreComparedAsTimesToTheMicrosecond() throws Exception {
        ChangeRule rule =
                new ChangeRule("id", "at", RevisionFormat.TIME, "", "dd.MM.yyyy HH:mm:ss.SSSSSS");
        Function<String, byte[]> at =
                time -> ("{\"id\":1,\"at\":\"" + time + "\"}").getBytes(UTF_8);
        byte[] last = rule.rowOf(at.apply("01.02.2026 10:00:00.000001"));
        assertThat(rule.judge(last, rule.rowOf(at.apply("31.01.2026 10:00:00.000001"))))
                .isEqualTo(ChangeRule.Verdict.STALE);
        assertThat(rule.judge(last, rule.rowOf(at.apply("01.02.2026 10:00:00.000002"))))
                .isEqualTo(ChangeRule.Verdict.CHANGED);
        assertThatThrownBy(() -> rule.rowOf(at.apply("31.02.2026 10:00:00.000000")))
                .hasMessageContaining("config.timeFormat");
    }
}
