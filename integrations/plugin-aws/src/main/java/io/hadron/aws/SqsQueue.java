package io.hadron.aws;

import io.hadron.plugin.Context;
import io.hadron.plugin.Unusable;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * A queue with its client. The queue's URL only travels in requests: all calls go to the Account's
 * endpoint.
 */
final class SqsQueue {
    /** The most messages in one call. */
    static final int BATCH = 10;

    private static final Pattern NAME =
            Pattern.compile("(?:(\\d{12})/)?([\\w-]{1,80}(?:\\.fifo)?)");

    final SqsClient client;
    final AwsCalls calls;
    private final @Nullable String owner;
    private final String name;
    private volatile @Nullable String url;

    SqsQueue(Context context) {
        Matcher parts = NAME.matcher(context.config().text("queue"));
        if (!parts.matches()) {
            throw new Unusable(
                    "config.queue is no name of a queue. Use NAME or AWS_ACCOUNT_ID/NAME; the Account gives the host and the region.");
        }
        owner = parts.group(1);
        name = parts.group(2);
        calls = new AwsCalls(context, "the queue " + name);
        client = AwsAccount.client(context, SqsClient.builder());
    }

    boolean isFifo() {
        return name.endsWith(".fifo");
    }

    String url() throws IOException, InterruptedException {
        String known = url;
        if (known == null) {
            known =
                    calls.call(() ->
                                    client.getQueueUrl(get ->
                                            get.queueName(name).queueOwnerAWSAccountId(owner)))
                            .queueUrl();
            url = known;
        }
        return known;
    }
}
