package io.hadron.worker.turn;

import io.hadron.client.Consumer;
import io.hadron.client.ErrorListener;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.publish.RecordCheck;
import io.hadron.core.model.Owned;
import io.hadron.worker.context.Scope;
import java.time.Duration;
import java.util.Optional;

/**
 * The stream and the group of a document's tasks. Their name holds the document's id, so old code
 * never gets the tasks of a document that was reset or created again.
 */
record TaskQueue(Scope scope, String tasks, Duration timeout, Optional<RecordCheck> output) {
    TaskQueue(Scope scope) {
        this(
                scope,
                scope.document().owned(Owned.TASKS),
                scope.document().spec().timeout(),
                scope.output().map(stream -> checkOf(scope, stream)));
    }

    static RecordCheck checkOf(Scope scope, String stream) {
        return ClientTools.of(scope.client().admin()).recordCheck(stream);
    }

    /** Larger credit would fill one worker before the next gets a task. */
    Consumer subscribe(ErrorListener errors) {
        return scope.client()
                .subscription(tasks)
                .group(scope.document().ownedName(Owned.TASKS))
                .member(scope.worker())
                .maxInFlight(1)
                .onError(errors)
                .open();
    }

    String parked() {
        return scope.document().owned(Owned.PARKED);
    }

    boolean isPaused() {
        return scope.client().admin().group(tasks).paused();
    }
}
