package io.hadron.core.cluster.placement;

import io.hadron.core.model.NodeId;

/** A number for each node, in a hash table without boxes: a plan reads millions of them. */
final class NodeCounts {
    /** Pairs of the complement of a node's id, and its number. 0 marks a free pair. */
    private int[] table = new int[16];

    private int size;

    int get(NodeId node, int absent) {
        int at = slot(~node.value());
        return table[at] == 0 ? absent : table[at + 1];
    }

    void put(NodeId node, int count) {
        int at = slot(~node.value());
        size += table[at] == 0 ? 1 : 0;
        table[at] = ~node.value();
        table[at + 1] = count;
        if (3 * size > table.length) {
            grow();
        }
    }

    void add(NodeId node, int count) {
        put(node, get(node, 0) + count);
    }

    private int slot(int key) {
        int mask = table.length - 2;
        int at = ((key * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(mask)) & mask;
        while (table[at] != 0 && table[at] != key) {
            at = (at + 2) & mask;
        }
        return at;
    }

    private void grow() {
        int[] old = table;
        table = new int[2 * old.length];
        for (int i = 0; i < old.length; i += 2) {
            if (old[i] != 0) {
                System.arraycopy(old, i, table, slot(old[i]), 2);
            }
        }
    }
}
