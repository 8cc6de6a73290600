package io.hadron.server.api.progress;

import io.hadron.control.session.Reply;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.model.FeatureLevel;
import io.hadron.proto.wire.ProgressInstalled;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.api.schema.SystemStreamCreator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * Stores the copied schedules and sources of one request in the metadata, with few commands. On one
 * virtual thread.
 */
final class NoteRound {
    private static final int NOTES_PER_COMMAND = 100;

    private record Install(
            CompletableFuture<Optional<MirrorCommand.Note>> note,
            CompletableFuture<ProgressInstalled> result) {}

    private final ControllerCommands commands;
    private final List<Install> installs = new ArrayList<>();

    NoteRound(ControllerCommands commands) {
        this.commands = commands;
    }

    /** The result completes during {@link #send}. */
    CompletableFuture<ProgressInstalled> add(
            StreamController partition, Consumer<Reply<Optional<MirrorCommand.Note>>> install)
            throws RequestFailure {
        SystemStreamCreator.requireLevel(
                partition.metadata(), "copies of schedules and sources", FeatureLevel.SURVIVAL);
        installs.add(
                new Install(ShardCalls.ask(partition.shard(), install), new CompletableFuture<>()));
        return installs.getLast().result;
    }

    void send() throws InterruptedException {
        ShardCalls.settle(installs.stream().map(Install::note).toList());
        for (List<Install> some :
                installs.stream().gather(Gatherers.windowFixed(NOTES_PER_COMMAND)).toList()) {
            try {
                store(notes(some));
                some.forEach(
                        install -> install.result.complete(ProgressInstalled.getDefaultInstance()));
            } catch (RequestFailure e) {
                some.forEach(install -> install.result.completeExceptionally(e));
            }
        }
    }

    private static List<MirrorCommand.Note> notes(List<Install> some) throws InterruptedException {
        List<MirrorCommand.Note> notes = new ArrayList<>();
        for (Install install : some) {
            try {
                ShardCalls.await(install.note).ifPresent(notes::add);
            } catch (RequestFailure e) {
                install.result.completeExceptionally(e);
            }
        }
        return notes;
    }

    private void store(List<MirrorCommand.Note> notes) throws RequestFailure, InterruptedException {
        if (!notes.isEmpty()) {
            commands.commit(new MirrorCommand.Report(notes, System.currentTimeMillis()));
        }
    }
}
