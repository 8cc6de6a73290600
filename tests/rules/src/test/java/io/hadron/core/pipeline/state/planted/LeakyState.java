package io.hadron.core.pipeline.state.planted;

import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineRules;
import java.util.ArrayList;
import java.util.List;

/** Lets decisions write the state, and knows one of them. */
public final class LeakyState {
    public final List<String> stages = new ArrayList<>();
    public long head;

    public PipelineInput decide() {
        return new PipelineInput.RaiseRules(PipelineRules.DELAYS);
    }
}
