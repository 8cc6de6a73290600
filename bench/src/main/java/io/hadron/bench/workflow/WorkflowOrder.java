package io.hadron.bench.workflow;

/**
 * A line of input for a {@link WorkflowLoad}.
 *
 * @param open workflows that run at the same time; 0 = run none, and check the engine's count
 */
public record WorkflowOrder(int open, double seconds) {
    public static final WorkflowOrder VERIFY = new WorkflowOrder(0, 0);
}
