package io.hadron.core.pipeline.view;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.state.PayloadRef;
import java.util.List;

/** An instance whose payloads should be logged again, and the places that they have now. */
public record PayloadMove(ObjectId pipeline, long offset, List<PayloadRef> blobs) {}
