package io.hadron.server.node;

/** Shortens the warm-up of the nodes in this process, since they all share their compiled code. */
public final class ShortDrill {
    private ShortDrill() {}

    public static void use() {
        ControllerDrill.commands = 5;
    }
}
