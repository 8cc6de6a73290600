package io.hadron.plugin;

/** Opens a {@link Listener}. Documents name it in {@code source}. */
public interface ListenerFactory extends Factory {
    /**
     * Throws {@link Fatal} for settings that cannot work. After other exceptions the worker tries
     * again.
     */
    Listener open(Context context) throws Exception;
}
