package io.hadron.core.cluster.state;

import java.util.AbstractCollection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map. It is an AVL tree that shares all nodes but one path with its
 * predecessor, so a snapshot is free and a change takes O(log n).
 */
final class SortedTree<K extends Comparable<K>, V> {
    private final @Nullable Node<K, V> root;

    private SortedTree(@Nullable Node<K, V> root) {
        this.root = root;
    }

    private record Node<K extends Comparable<K>, V>(
            K key,
            V value,
            @Nullable Node<K, V> left,
            @Nullable Node<K, V> right,
            int height,
            int size) {}

    public static <K extends Comparable<K>, V> SortedTree<K, V> empty() {
        return new SortedTree<>(null);
    }

    /**
     * Builds a tree, in linear time if the values are sorted. Of equal keys the last one counts.
     */
    static <K extends Comparable<K>, V> SortedTree<K, V> of(
            Collection<V> values, Function<V, K> key) {
        List<Map.Entry<K, V>> sorted = new ArrayList<>(values.size());
        values.forEach(value -> sorted.add(Map.entry(key.apply(value), value)));
        sorted.sort(Map.Entry.comparingByKey());
        int count = 0;
        for (int i = 0; i < sorted.size(); i++) {
            if (i + 1 == sorted.size()
                    || sorted.get(i).getKey().compareTo(sorted.get(i + 1).getKey()) != 0) {
                sorted.set(count++, sorted.get(i));
            }
        }
        return new SortedTree<>(build(sorted, 0, count));
    }

    private static <K extends Comparable<K>, V> @Nullable Node<K, V> build(
            List<Map.Entry<K, V>> sorted, int from, int to) {
        if (from == to) {
            return null;
        }
        int middle = (from + to) >>> 1;
        Map.Entry<K, V> entry = sorted.get(middle);
        return node(
                entry.getKey(),
                entry.getValue(),
                build(sorted, from, middle),
                build(sorted, middle + 1, to));
    }

    public int size() {
        return size(root);
    }

    public @Nullable V get(K key) {
        Node<K, V> found = find(key);
        return found == null ? null : found.value;
    }

    private @Nullable Node<K, V> find(K key) {
        Node<K, V> at = root;
        while (at != null) {
            int order = key.compareTo(at.key);
            if (order == 0) {
                return at;
            }
            at = order < 0 ? at.left : at.right;
        }
        return null;
    }

    public boolean contains(K key) {
        return get(key) != null;
    }

    /** The number of keys below this one. */
    public int rank(K key) {
        int below = 0;
        Node<K, V> at = root;
        while (at != null) {
            if (key.compareTo(at.key) <= 0) {
                at = at.left;
            } else {
                below += size(at.left) + 1;
                at = at.right;
            }
        }
        return below;
    }

    /** This tree with the entry added or replaced. */
    public SortedTree<K, V> upsert(K key, V value) {
        return new SortedTree<>(upsert(root, key, value));
    }

    /** This tree without the key. */
    public SortedTree<K, V> remove(K key) {
        return contains(key) ? new SortedTree<>(remove(root, key)) : this;
    }

    /** The length of the longest path, for tests. */
    int height() {
        return height(root);
    }

    /** The value of the lowest key, or null. */
    public @Nullable V first() {
        return root == null ? null : leftmost(root).value;
    }

    /** The value of the highest key, or null. */
    public @Nullable V last() {
        Node<K, V> at = root;
        while (at != null && at.right != null) {
            at = at.right;
        }
        return at == null ? null : at.value;
    }

    /** All values, sorted by key. */
    public Collection<V> values() {
        return new AbstractCollection<>() {
            @Override
            public Iterator<V> iterator() {
                return new Ascending<>(root, null);
            }

            @Override
            public int size() {
                return SortedTree.this.size();
            }
        };
    }

    /** The values of all keys from {@code from} on, sorted by key. */
    public Iterable<V> valuesFrom(K from) {
        return () -> new Ascending<>(root, from);
    }

    /** The values that the other tree lacks, sorted by key. Shared subtrees are skipped. */
    List<V> valuesNotIn(SortedTree<K, V> other) {
        List<V> found = new ArrayList<>();
        other.addLacking(root, found);
        return found;
    }

    @SuppressWarnings("ReferenceEquality") // equals would walk both subtrees
    private void addLacking(@Nullable Node<K, V> at, List<V> found) {
        if (at == null) {
            return;
        }
        Node<K, V> own = find(at.key);
        if (own != at) {
            addLacking(at.left, found);
            if (own == null || !Objects.equals(own.value, at.value)) {
                found.add(at.value);
            }
            addLacking(at.right, found);
        }
    }

    @Override
    public String toString() {
        return values().toString();
    }

    private static <K extends Comparable<K>, V> Node<K, V> upsert(
            @Nullable Node<K, V> at, K key, V value) {
        if (at == null) {
            return new Node<>(key, value, null, null, 1, 1);
        }
        int order = key.compareTo(at.key);
        if (order == 0) {
            return node(key, value, at.left, at.right);
        }
        return order < 0
                ? balanced(at.key, at.value, upsert(at.left, key, value), at.right)
                : balanced(at.key, at.value, at.left, upsert(at.right, key, value));
    }

    private static <K extends Comparable<K>, V> @Nullable Node<K, V> remove(
            @Nullable Node<K, V> at, K key) {
        if (at == null) {
            return null;
        }
        int order = key.compareTo(at.key);
        if (order < 0) {
            return balanced(at.key, at.value, remove(at.left, key), at.right);
        }
        if (order > 0) {
            return balanced(at.key, at.value, at.left, remove(at.right, key));
        }
        if (at.left == null || at.right == null) {
            return at.left == null ? at.right : at.left;
        }
        Node<K, V> next = leftmost(at.right);
        return balanced(next.key, next.value, at.left, remove(at.right, next.key));
    }

    private static <K extends Comparable<K>, V> Node<K, V> leftmost(Node<K, V> from) {
        Node<K, V> at = from;
        while (at.left != null) {
            at = at.left;
        }
        return at;
    }

    private static <K extends Comparable<K>, V> Node<K, V> balanced(
            K key, V value, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
        int lean = height(left) - height(right);
        if (lean > 1 && left != null) {
            return height(left.left) >= height(left.right)
                    ? rotateRight(key, value, left, right)
                    : rotateRight(key, value, rotateLeftOf(left), right);
        }
        if (lean < -1 && right != null) {
            return height(right.right) >= height(right.left)
                    ? rotateLeft(key, value, left, right)
                    : rotateLeft(key, value, left, rotateRightOf(right));
        }
        return node(key, value, left, right);
    }

    private static <K extends Comparable<K>, V> Node<K, V> rotateRight(
            K key, V value, Node<K, V> left, @Nullable Node<K, V> right) {
        return node(left.key, left.value, left.left, node(key, value, left.right, right));
    }

    private static <K extends Comparable<K>, V> Node<K, V> rotateLeft(
            K key, V value, @Nullable Node<K, V> left, Node<K, V> right) {
        return node(right.key, right.value, node(key, value, left, right.left), right.right);
    }

    private static <K extends Comparable<K>, V> Node<K, V> rotateLeftOf(Node<K, V> at) {
        return at.right == null ? at : rotateLeft(at.key, at.value, at.left, at.right);
    }

    private static <K extends Comparable<K>, V> Node<K, V> rotateRightOf(Node<K, V> at) {
        return at.left == null ? at : rotateRight(at.key, at.value, at.left, at.right);
    }

    private static <K extends Comparable<K>, V> Node<K, V> node(
            K key, V value, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
        int height = Math.max(height(left), height(right)) + 1;
        return new Node<>(key, value, left, right, height, size(left) + size(right) + 1);
    }

    private static int height(@Nullable Node<?, ?> at) {
        return at == null ? 0 : at.height;
    }

    private static int size(@Nullable Node<?, ?> at) {
        return at == null ? 0 : at.size;
    }

    private static final class Ascending<K extends Comparable<K>, V> implements Iterator<V> {
        private final ArrayDeque<Node<K, V>> path = new ArrayDeque<>();

        Ascending(@Nullable Node<K, V> root, @Nullable K from) {
            Node<K, V> at = root;
            while (at != null) {
                if (from == null || from.compareTo(at.key) <= 0) {
                    path.push(at);
                    at = at.left;
                } else {
                    at = at.right;
                }
            }
        }

        @Override
        public boolean hasNext() {
            return !path.isEmpty();
        }

        @Override
        public V next() {
            Node<K, V> top = path.poll();
            if (top == null) {
                throw new NoSuchElementException();
            }
            for (Node<K, V> at = top.right; at != null; at = at.left) {
                path.push(at);
            }
            return top.value;
        }
    }
}
