package io.hadron.control.pipeline;

import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.wire.PipelineFigures;

/** Reports the events that have missed their instance. */
final class StrayFigures {
    private static final long SHOWN_MS = 3_600_000;

    private StrayFigures() {}

    static void addTo(PipelineFigures.Builder figures, PipelineView view) {
        figures.setForwarded(view.strays().forwarded()).setOffered(view.strays().offered());
        for (StrayEventReport stray : view.strays().noted()) {
            figures.addStraysBuilder()
                    .setKind(stray.kind().name())
                    .setCount(stray.count())
                    .setKey(stray.key())
                    .setType(stray.type())
                    .setProducer(stray.producer())
                    .setAtMs(stray.atMs());
        }
    }

    /** Nothing takes a stray event back, so its finding ends with time. */
    static PipelineFigures withRecent(PipelineFigures figures, long wallMs) {
        return figures.toBuilder()
                .clearStrays()
                .addAllStrays(
                        figures.getStraysList().stream()
                                .filter(stray -> stray.getAtMs() >= wallMs - SHOWN_MS)
                                .toList())
                .build();
    }
}
