package io.hadron.kafka.group;

import io.hadron.kafka.api.Area;
import io.hadron.kafka.api.Routes;
import io.hadron.kafka.group.coordinator.Coordinator;
import io.hadron.server.api.kafkagroup.KafkaGroupHost;
import io.hadron.server.kafka.KafkaHost;
import org.apache.kafka.common.protocol.ApiKeys;

/** Consumer groups, their offsets, and the search for coordinators. */
public final class GroupArea implements Area {
    private final KafkaHost host;
    private final Coordinator coordinator;

    public GroupArea(KafkaHost host) {
        this.host = host;
        this.coordinator = new Coordinator(host);
    }

    @Override
    public void register(Routes routes) {
        routes.feature("group.version", 1);
        routes.addBlocking(ApiKeys.FIND_COORDINATOR, 0, 4, new CoordinatorSearch(host)::find);

        JoinRoom room = new JoinRoom(Runtime.getRuntime().maxMemory() / 16, System::nanoTime);
        Members members = new Members(coordinator, room, host.api().audit());
        routes.addBlocking(ApiKeys.JOIN_GROUP, members::join);
        routes.addBlocking(ApiKeys.SYNC_GROUP, members::sync);
        routes.addBlocking(ApiKeys.HEARTBEAT, members::heartbeat);
        routes.addBlocking(ApiKeys.LEAVE_GROUP, members::leave);
        routes.addBlocking(ApiKeys.CONSUMER_GROUP_HEARTBEAT, members::consumerHeartbeat);

        OffsetChanges offsets = new OffsetChanges(coordinator, host.api().audit());
        routes.addBlocking(ApiKeys.OFFSET_COMMIT, 2, 9, offsets::commit);
        routes.addBlocking(ApiKeys.TXN_OFFSET_COMMIT, 0, 5, offsets::commitInTransaction);
        routes.addBlocking(ApiKeys.OFFSET_DELETE, offsets::delete);
        routes.addBlocking(ApiKeys.OFFSET_FETCH, 1, 9, new OffsetFetches(coordinator)::fetch);

        GroupAdministration groups = new GroupAdministration(coordinator, host.api().audit());
        routes.addBlocking(ApiKeys.LIST_GROUPS, groups::list);
        routes.addBlocking(ApiKeys.DESCRIBE_GROUPS, groups::describeClassic);
        routes.addBlocking(ApiKeys.CONSUMER_GROUP_DESCRIBE, groups::describeConsumers);
        routes.addBlocking(ApiKeys.DELETE_GROUPS, 0, 2, groups::delete);
    }

    @Override
    public void start() {
        coordinator.start();
        KafkaGroupHost.of(host.api()).attach(new OperatorDesk(host, coordinator));
        host.metrics()
                .gauge(
                        "hadron.kafka.group.keys",
                        "Groups, members and offsets of Kafka's clients in the heap",
                        coordinator::keys);
        host.metrics()
                .gauge(
                        "hadron.kafka.group.keys.limit",
                        "The most keys that the heap allows",
                        coordinator::keyLimit);
    }

    @Override
    public void close() {
        coordinator.close();
    }
}
