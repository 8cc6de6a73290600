package io.hadron.cli.topic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.data.TextStream;
import io.hadron.cli.output.RowStream;
import io.hadron.cli.output.Table;
import io.hadron.cli.pipeline.Program;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.LastStep;
import io.hadron.cli.session.Session;
import io.hadron.cli.session.StopSignal;
import io.hadron.client.HadronClient;
import io.hadron.client.Responder;
import io.hadron.client.Subscription;
import io.hadron.client.TopicHandler;
import io.hadron.client.TopicMessage;
import io.hadron.client.Topics;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.LineReader;
import io.hadron.operations.topic.Envelope;
import io.hadron.operations.topic.TopicJson;
import io.hadron.operations.topic.TopicOperations;
import io.hadron.proto.TopicNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hadron topic}. */
@Command(
        name = "topic",
        description = {
            "Send and get messages that are delivered at most once and never stored.",
            "For stored records, which Kafka calls topics, see hadron stream."
        },
        subcommands = {
            TopicCommand.Pub.class,
            TopicCommand.Sub.class,
            TopicCommand.Request.class,
            TopicCommand.Reply.class
        })
public final class TopicCommand {
    private static final Duration POLL = Duration.ofMillis(200);

    private TopicCommand() {}

    /** The options that describe a message. */
    static final class Content {
        @Option(names = "--key", paramLabel = "KEY", description = "The key.")
        private @Nullable String key;

        @Option(
                names = {"-H", "--header"},
                paramLabel = "NAME=VALUE",
                description = "A header. May be repeated.")
        private Map<String, String> headers = new LinkedHashMap<>();

        @Option(
                names = "--type",
                paramLabel = "TYPE",
                description = "Send a CloudEvent of this type.")
        private @Nullable String type;

        Envelope envelope() {
            return new Envelope(key, headers, type);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String value(ObjectNode node) {
        return node.path("value").isValueNode() && !node.path("value").isPojo()
                ? node.path("value").asText("")
                : Json.compact(node.path("value"));
    }

    /**
     * Waits until the count is reached, the user stops the command, or nothing has come for the
     * time of --timeout.
     */
    private static int follow(
            Session session,
            StopSignal stop,
            Subscription subscription,
            AtomicLong seen,
            long count) {
        long last = 0;
        long sinceNanos = System.nanoTime();
        try {
            while (seen.get() < count && !subscription.await(POLL)) {
                if (seen.get() != last) {
                    last = seen.get();
                    sinceNanos = System.nanoTime();
                } else if (session.options().timeout() != null
                        && System.nanoTime() - sinceNanos > session.timeout().toNanos()) {
                    if (count == Long.MAX_VALUE) {
                        break;
                    }
                    throw new OperationFailure(
                            FailureKind.UNAVAILABLE,
                            "only " + last + " of " + count + " messages came in time",
                            "topics keep nothing: subscribe before the messages are published");
                }
            }
        } catch (InterruptedException e) {
            if (!stop.stopped()) {
                Thread.currentThread().interrupt();
            }
        }
        return ExitCode.OK;
    }

    @Command(name = "pub", description = "Publish a message, or each line of standard input.")
    static final class Pub extends CliCommand {
        @Parameters(
                index = "0",
                paramLabel = "TOPIC",
                description = "Words with dots between them.")
        private String topic = "";

        @Parameters(
                index = "1..*",
                arity = "0..*",
                paramLabel = "VALUE",
                description = "One message each.")
        private List<String> values = new ArrayList<>();

        @Mixin private Content content = new Content();

        @Override
        protected int run(Session session) throws IOException {
            long count = values.size();
            if (values.isEmpty()) {
                count = publishLines(session);
            } else {
                TopicOperations.publish(
                        session,
                        topic,
                        content.envelope(),
                        values.stream().map(TopicCommand::utf8).toList());
            }
            session.say(
                    "Published "
                            + Figures.count(count)
                            + (count == 1 ? " message" : " messages")
                            + " to "
                            + topic
                            + ".");
            return ExitCode.OK;
        }

        private long publishLines(Session session) throws IOException {
            Topics topics = session.client().topics();
            Envelope envelope = content.envelope();
            long count = 0;
            try (LastStep last = new LastStep(topics::flush, session::say);
                    LineReader lines =
                            new LineReader(
                                    new TextStream(session.env().in()),
                                    TopicNames.MAX_BATCH_BYTES)) {
                for (byte[] line = last.outside(lines::next);
                        line != null;
                        line = last.outside(lines::next)) {
                    if (line.length > 0) {
                        topics.publish(topic, envelope.event(line));
                        count++;
                    }
                }
            } catch (LineReader.TooLongException e) {
                throw OperationFailure.failed(
                        String.valueOf(e.getMessage()),
                        "a topic message has at most 512 KiB; "
                                + count
                                + " were published before it");
            }
            topics.flush();
            return count;
        }
    }

    @Command(name = "sub", description = "Print the messages of the topics that match.")
    static final class Sub extends CliCommand {
        @Parameters(
                index = "0",
                paramLabel = "PATTERN",
                description = "A topic; * stands for one word, > for the rest.")
        private String pattern = "";

        @Option(
                names = "--queue",
                paramLabel = "NAME",
                description = "Share the messages with the others of this queue.")
        private @Nullable String queue;

        @Option(names = "--count", paramLabel = "N", description = "End after this many messages.")
        private long count = Long.MAX_VALUE;

        @Option(names = "--values", description = "Print only the values, one per line.")
        private boolean values;

        @Option(names = "--json-values", description = "Embed JSON values instead of quoting them.")
        private boolean jsonValues;

        @Override
        protected int run(Session session) {
            AtomicLong seen = new AtomicLong();
            AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
            // A missing node is reported before an empty list is printed.
            HadronClient _ = session.client();
            int code;
            try (StopSignal stop = new StopSignal();
                    RowStream rows =
                            session.output().stream(
                                    node -> node.path("topic").asText() + "  " + value(node))) {
                CompletableFuture<Subscription> started = new CompletableFuture<>();
                TopicHandler print =
                        message -> {
                            try {
                                if (seen.get() < count) {
                                    print(rows, message);
                                    seen.incrementAndGet();
                                }
                            } catch (RuntimeException e) { // the output is closed
                                failure.set(e);
                                seen.set(count);
                            }
                            if (seen.get() >= count) {
                                started.join().close();
                            }
                        };
                try (Subscription subscription =
                        TopicOperations.subscribe(session, pattern, queue, print)) {
                    started.complete(subscription);
                    session.say("Listening on " + pattern + ". Ctrl-C ends.");
                    code = follow(session, stop, subscription, seen, count);
                }
            }
            RuntimeException failed = failure.get();
            if (failed != null) {
                throw failed;
            }
            return code;
        }

        private void print(RowStream rows, TopicMessage message) {
            if (values) {
                rows.write(
                        List.of(
                                Objects.requireNonNullElse(message.value(), new byte[0]),
                                utf8("\n")));
            } else {
                rows.write(TopicJson.of(message, jsonValues));
            }
            rows.flush();
        }
    }

    @Command(name = "request", description = "Send a request, and print its reply.")
    static final class Request extends CliCommand {
        @Parameters(
                index = "0",
                paramLabel = "TOPIC",
                description = "Words with dots between them.")
        private String topic = "";

        @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The request.")
        private String value = "";

        @Mixin private Content content = new Content();

        @Override
        protected int run(Session session) {
            ObjectNode reply =
                    TopicOperations.request(session, topic, content.envelope(), utf8(value));
            session.output().object(reply, node -> Table.oneLine(value(node)) + "\n");
            return ExitCode.OK;
        }
    }

    @Command(
            name = "reply",
            description =
                    "Answer requests: with a value, the output of a command, or the request itself.")
    static final class Reply extends CliCommand {
        @Parameters(
                index = "0",
                paramLabel = "PATTERN",
                description = "A topic; * stands for one word, > for the rest.")
        private String pattern = "";

        @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The reply.")
        private @Nullable String value;

        @Option(
                names = "--exec",
                paramLabel = "COMMAND",
                description = "Shell command that reads the request and prints the reply.")
        private @Nullable String command;

        @Option(names = "--count", paramLabel = "N", description = "End after this many requests.")
        private long count = Long.MAX_VALUE;

        @Mixin private Content content = new Content();

        @Override
        protected int run(Session session) {
            if (value != null && command != null) {
                throw OperationFailure.usage(
                        "a VALUE and --exec exclude each other", "use one of them");
            }
            AtomicLong seen = new AtomicLong();
            Set<Program> running = ConcurrentHashMap.newKeySet();
            CompletableFuture<Subscription> started = new CompletableFuture<>();
            CompletableFuture<Boolean> overdue = new CompletableFuture<>();
            Envelope envelope = content.envelope();
            Responder responder =
                    request -> {
                        boolean last = seen.incrementAndGet() >= count;
                        try {
                            return envelope.event(
                                    command != null
                                            ? execute(session, command, request, running)
                                            : value != null ? utf8(value) : request.value());
                        } finally {
                            if (last || overdue.isDone()) {
                                started.join()
                                        .close(); // other responders get the buffered requests
                            }
                        }
                    };
            try (StopSignal stop = new StopSignal(Program.STOP_SECONDS);
                    Subscription subscription =
                            session.client().topics().respond(pattern, responder)) {
                started.complete(subscription);
                session.say("Answering requests on " + pattern + ". Ctrl-C ends.");
                int code = follow(session, stop, subscription, seen, count);
                if (stop.stopped() && command != null) {
                    Program.stopSoon(running, session::say);
                    var _ =
                            overdue.completeOnTimeout(
                                    true, Program.GRACE_SECONDS / 2, TimeUnit.SECONDS);
                }
                return code;
            }
        }

        private static byte[] execute(
                Session session, String command, TopicMessage request, Set<Program> running)
                throws IOException, InterruptedException {
            long deadline = System.nanoTime() + session.timeout().toNanos();
            Program program = new Program(command, session::say);
            running.add(program);
            try (program) {
                program.write(Objects.requireNonNullElse(request.value(), new byte[0]), true);
                StringJoiner reply = new StringJoiner("\n");
                for (String line = program.next(deadline);
                        line != null;
                        line = program.next(deadline)) {
                    if (reply.add(line).length() > TopicNames.MAX_BATCH_BYTES) {
                        throw new IOException("the command printed more than 512 KiB");
                    }
                }
                String failure = program.failure(deadline);
                if (failure != null) {
                    throw new IOException(failure);
                }
                return utf8(reply.toString());
            } catch (TimeoutException e) {
                throw new IOException(
                        "the command was stopped after " + session.timeout().toSeconds() + " s", e);
            } finally {
                running.remove(program);
            }
        }
    }
}
