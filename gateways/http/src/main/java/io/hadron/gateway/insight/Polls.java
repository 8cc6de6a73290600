package io.hadron.gateway.insight;

import io.hadron.client.admin.CallerDescription;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Request;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.NotingCall;
import io.hadron.operations.Report;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Shares answers between callers with equal roles, so that many consoles cost as much as one.
 * Thread-safe.
 */
public final class Polls {
    private static final long MOST_BYTES = 8 << 20;

    /** A smaller list is cheap, so it always shows the caller's latest change. */
    private static final int LARGE_BYTES = 32 << 10;

    private static final Duration OBJECTS = Duration.ofMinutes(1);
    private static final Duration FIGURES = Duration.ofSeconds(2);
    private static final Duration SUMMARY = Duration.ofSeconds(1);

    private final Recent<SharedAnswer> answers = new Recent<>(MOST_BYTES, SharedAnswer::bytes);
    private final LongSupplier schemaVersion;

    public Polls(LongSupplier schemaVersion) {
        this.schemaVersion = schemaVersion;
    }

    /** Answers with a list that changes only with the schema. */
    public <T> HttpAnswer<T> objects(Request request, Function<Call, Report<? extends T>> list)
            throws InterruptedException {
        return answer(request, list, Duration.ZERO, OBJECTS);
    }

    /** Answers with a list of figures. */
    public <T> HttpAnswer<T> figures(Request request, Function<Call, Report<? extends T>> list)
            throws InterruptedException {
        return answer(request, list, Duration.ZERO, FIGURES);
    }

    /** Answers with a result that is costly whatever its size. */
    <T> HttpAnswer<T> summary(Request request, Function<Call, Report<? extends T>> question)
            throws InterruptedException {
        return answer(request, question, SUMMARY, SUMMARY);
    }

    private <T> HttpAnswer<T> answer(
            Request request,
            Function<Call, Report<? extends T>> question,
            Duration ifSmall,
            Duration ifLarge)
            throws InterruptedException {
        SharedAnswer.Built built =
                answers.get(keyOf(request), () -> new SharedAnswer(System::nanoTime))
                        .get(
                                schemaVersion.getAsLong(),
                                () -> {
                                    Report<byte[]> report = ask(request, question);
                                    return report.json().length < LARGE_BYTES
                                            ? new SharedAnswer.Built(report, "", ifSmall)
                                            : new SharedAnswer.Built(
                                                    report,
                                                    '"' + digest(report.json()) + '"',
                                                    ifLarge);
                                });
        answers.trim();
        built.report().notes().forEach(request::say);
        HttpAnswer<T> answer = HttpAnswer.bytes("application/json", built.report().json());
        FailureKind shortfall = built.report().shortfall();
        if (shortfall != null) {
            return answer.header("Hadron-Shortfall", shortfall.name());
        }
        if (built.tag().isEmpty()) {
            return answer;
        }
        boolean unchanged = String.valueOf(request.header("If-None-Match")).contains(built.tag());
        return (unchanged
                        ? HttpAnswer.<T>bytes("application/json", new byte[0]).status(304)
                        : answer)
                .header("ETag", built.tag())
                .header("Cache-Control", "private, no-cache");
    }

    /** Names a question together with the rights that its caller has now. */
    static String keyOf(Request request) {
        CallerDescription caller = request.admin().access().whoAmI();
        return digest(
                (request.exchange().target() + " " + caller.roles() + caller.documents())
                        .getBytes(StandardCharsets.UTF_8));
    }

    private static <T> Report<byte[]> ask(
            Request request, Function<Call, Report<? extends T>> question) {
        NotingCall call = new NotingCall(request);
        Report<?> report = question.apply(call);
        String caller = "(?<!\\S)" + Pattern.quote(request.caller().id()) + "(?![^\\s,;])";
        List<String> notes =
                Stream.concat(call.notes().stream(), report.notes().stream())
                        .limit(NotingCall.MOST_NOTES)
                        .map(note -> note.replaceAll(caller, "the caller"))
                        .toList();
        return new Report<>(
                (Json.compact(report.json()) + "\n").getBytes(StandardCharsets.UTF_8),
                notes,
                report.shortfall(),
                null);
    }

    private static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
