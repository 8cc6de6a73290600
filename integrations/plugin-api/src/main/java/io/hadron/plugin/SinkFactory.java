package io.hadron.plugin;

/** Opens a {@link Sink}. Documents name it in {@code sink}. */
public interface SinkFactory extends Factory {
    /**
     * Throws {@link Fatal} for settings that cannot work. After other exceptions the worker tries
     * again.
     */
    Sink open(Context context) throws Exception;
}
