package io.hadron.cli.topic;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Session;
import io.hadron.cli.session.StopSignal;
import io.hadron.client.Responder;
import io.hadron.client.Subscription;
import io.hadron.client.TopicMessage;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.topic.Envelope;
import io.hadron.proto.TopicNames;
import io.hadron.worker.program.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "reply",
        description =
                "Answer requests: with a value, the output of a command, or the request itself.")
final class ReplyCommand extends CliCommand {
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

    @Mixin private MessageOptions content = new MessageOptions();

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
                                        : value != null
                                                ? value.getBytes(StandardCharsets.UTF_8)
                                                : request.value());
                    } finally {
                        if (last || overdue.isDone()) {
                            started.join().close(); // other responders get the buffered requests
                        }
                    }
                };
        try (StopSignal stop = new StopSignal(Program.STOP_SECONDS);
                Subscription subscription = session.client().topics().respond(pattern, responder)) {
            started.complete(subscription);
            session.say("Answering requests on " + pattern + ". Ctrl-C ends.");
            int code = Listening.await(session, stop, subscription, seen, count);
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
            for (String line = program.next(deadline, Program.LATE_OUTPUT);
                    line != null;
                    line = program.next(deadline, Program.LATE_OUTPUT)) {
                if (reply.add(line).length() > TopicNames.MAX_BATCH_BYTES) {
                    throw new IOException("the command printed more than 512 KiB");
                }
            }
            String failure = program.failure(deadline);
            if (failure != null) {
                throw new IOException(failure);
            }
            return reply.toString().getBytes(StandardCharsets.UTF_8);
        } catch (TimeoutException e) {
            throw new IOException(
                    "the command was stopped after " + session.timeout().toSeconds() + " s", e);
        } finally {
            running.remove(program);
        }
    }
}
