package io.hadron.kafkaclients;

/**
 * The coordinator of a copier's group dies between two transactions. The producer still remembers
 * that node when the cluster no longer lists it, and must find the new coordinator.
 */
final class IdleCopier {
    private static final int KEYS = 2 * Scene.PARTITIONS;

    private IdleCopier() {}

    static void run(Scene scene, Client client) throws Exception {
        Topic topic = scene.create(scene.name);
        Topic copies = scene.create(scene.copies);
        String[] arguments = {"copy", scene.brokers(), scene.name, scene.copies};
        Program copier = scene.start("copy", client.command(), arguments);
        Feed.Target writer = scene.writer(topic);
        for (int key = 0; key < KEYS; key++) {
            if (key == KEYS / 2) {
                scene.cluster.kill(scene.group(scene.copies).coordinator().id());
                scene.awaitCommitted(scene.copies, topic.poll());
            }
            writer.accept(key);
            copies.awaitKeys(key + 1);
        }
        copier.finish();
        Promise.EXACTLY_ONCE.check(copies.readAll(), KEYS);
    }
}
