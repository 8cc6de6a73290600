package io.hadron.plugin;

import io.hadron.client.StageHandler;

/** Opens a {@link StageHandler}. Documents name it in {@code run}. */
public interface StageFactory extends Factory {
    /**
     * Throws {@link Fatal} for settings that cannot work. After other exceptions the worker tries
     * again.
     */
    StageHandler open(Context context) throws Exception;
}
