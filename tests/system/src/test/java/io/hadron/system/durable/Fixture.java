package io.hadron.system.durable;

import io.hadron.core.survival.DurableState;
import io.hadron.core.survival.Fate;
import java.util.concurrent.Callable;

/** Plants one kind of state as a user would, and returns the look at it after the hazard. */
@FunctionalInterface
interface Fixture {
    /** The look fails if the state is wrong, or is missing without a word. */
    Callable<Fate> plant(User user) throws Exception;

    /** A new kind of state does not compile until it has a fixture. */
    static Fixture of(DurableState state) {
        return switch (state) {
            case RECORDS -> StreamFixtures::records;
            case TIERED_RECORDS -> StreamFixtures::tieredRecords;
            case TRANSACTIONS -> StreamFixtures::transactions;
            case IDS -> StreamFixtures::ids;
            case DELETED_IDS -> StreamFixtures::deletedIds;
            case CURSORS -> StreamFixtures::cursors;
            case SCHEDULES -> StreamFixtures::schedules;
            case GROUP_PROGRESS -> GroupFixtures::groupProgress;
            case DELAYS -> GroupFixtures::delays;
            case NACK_DELAYS -> GroupFixtures::nackDelays;
            case GROUP_PAUSES -> GroupFixtures::groupPauses;
            case DEAD_LETTERS -> GroupFixtures::deadLetters;
            case OWN_LETTERS -> GroupFixtures::ownLetters;
            case REDRIVE_MARKS -> GroupFixtures::redriveMarks;
            case PRODUCERS -> KafkaFixtures::producers;
            case KAFKA_OFFSETS -> KafkaFixtures::kafkaOffsets;
            case KAFKA_TRANSACTIONS -> KafkaFixtures::kafkaTransactions;
            case KAFKA_GROUP_CONFIGS -> KafkaFixtures::kafkaGroupConfigs;
            case ENDED_INSTANCES -> PipelineFixtures::endedInstances;
            case RESTING_INSTANCES -> PipelineFixtures::restingInstances;
            case OPEN_INSTANCES -> PipelineFixtures::openInstances;
            case OUTPUTS -> PipelineFixtures::outputs;
            case CANCELLATIONS -> PipelineFixtures::cancellations;
            case PASSED_LIMITS -> PipelineFixtures::passedLimits;
            case REVISIONS -> PipelineFixtures::revisions;
            case INSTANCE_EVENTS -> PipelineFixtures::instanceEvents;
            case WAITS -> PipelineFixtures::waits;
            case TRIGGER_IDS -> PipelineFixtures::triggerIds;
            case UNREAD_TRIGGERS -> PipelineFixtures::unreadTriggers;
            case ROUNDS -> LoopFixtures::rounds;
            case QUEUED_EVENTS -> LoopFixtures::queuedEvents;
            case CALLS -> CallFixtures::calls;
            case UNREAD_CALLS -> CallFixtures::unreadCalls;
            case END_EVENTS -> LoopFixtures::endEvents;
            case TENANTS -> LoopFixtures::tenants;
            case DEADLINES -> LoopFixtures::deadlines;
            case STAGE_KEYS -> PipelineFixtures::stageKeys;
            case SINK_KEYS -> WorkerFixtures::sinkKeys;
            case SINKS -> WorkerFixtures::sinks;
            case SOURCES -> WorkerFixtures::sources;
            case JOBS -> WorkerFixtures::jobs;
            case PLUGINS -> WorkerFixtures::plugins;
            case ROLES -> ClusterFixtures::roles;
            case USERS -> ClusterFixtures::users;
            case SETTINGS -> ClusterFixtures::settings;
            case BRANCHES -> ClusterFixtures::branches;
            case MIRRORS -> ClusterFixtures::mirrors;
            case BACKUP_CHAINS -> ClusterFixtures::backupChains;
            case CLUSTER -> ClusterFixtures::cluster;
        };
    }
}
