package io.hadron.server.topic;

import io.hadron.proto.TopicNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Finds the values whose patterns match a topic. Any thread may read; changes must not overlap. */
final class TopicTrie<T> {
    private final Map<String, TopicTrie<T>> children = new ConcurrentHashMap<>(2);
    private final List<T> values = new CopyOnWriteArrayList<>();

    void add(String pattern, T value) {
        TopicTrie<T> node = this;
        for (String word : pattern.split("\\.")) {
            node = node.children.computeIfAbsent(word, _ -> new TopicTrie<>());
        }
        node.values.add(value);
    }

    void remove(String pattern, T value) {
        remove(pattern.split("\\."), 0, value);
    }

    private void remove(String[] words, int at, T value) {
        if (at == words.length) {
            values.remove(value);
            return;
        }
        TopicTrie<T> child = children.get(words[at]);
        if (child != null) {
            child.remove(words, at + 1, value);
            if (child.values.isEmpty() && child.children.isEmpty()) {
                children.remove(words[at]);
            }
        }
    }

    List<T> matches(String topic) {
        List<T> found = new ArrayList<>(2);
        collect(topic, 0, found);
        return found;
    }

    private void collect(String topic, int from, List<T> found) {
        if (from > topic.length()) {
            found.addAll(values);
            return;
        }
        boolean wildcards = from > 0 || !TopicNames.isSystem(topic);
        TopicTrie<T> rest = children.get(">");
        if (rest != null && wildcards) {
            found.addAll(rest.values);
        }
        int dot = topic.indexOf('.', from);
        int end = dot < 0 ? topic.length() : dot;
        TopicTrie<T> same = children.get(topic.substring(from, end));
        if (same != null) {
            same.collect(topic, end + 1, found);
        }
        TopicTrie<T> any = children.get("*");
        if (any != null && wildcards) {
            any.collect(topic, end + 1, found);
        }
    }
}
