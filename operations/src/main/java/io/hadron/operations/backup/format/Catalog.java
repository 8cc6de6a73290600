package io.hadron.operations.backup.format;

import io.hadron.objectstore.ObjectStore;
import io.hadron.objectstore.StoreSettingsException;
import io.hadron.operations.Figures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The files of a destination at one moment. Methods that read a file throw {@link BadFile}. */
public final class Catalog {
    private static final int READ_BYTES = 256 << 10;

    private final ObjectStore store;
    private final NavigableMap<String, Long> sizes = new TreeMap<>();
    private final List<String> foreign = new ArrayList<>();
    private final List<FileName> marks = new ArrayList<>();
    private final NavigableMap<Long, NavigableSet<Long>> pointsByChain = new TreeMap<>();

    private Catalog(ObjectStore store) {
        this.store = store;
        StoreCalls.get(store::list).forEach(file -> sizes.put(file.name(), file.size()));
        sizes.keySet().forEach(this::classify);
    }

    /** Lists the destination, and reads no file. */
    public static Catalog read(ObjectStore store) {
        Catalog catalog = new Catalog(store);
        // A listing is not atomic: beside a run, it can miss both the open mark and the manifest.
        return catalog.chains().stream().allMatch(catalog::hasAllManifests)
                ? catalog
                : new Catalog(store);
    }

    private boolean hasAllManifests(Chain chain) {
        return LongStream.rangeClosed(chain.first(), chain.last())
                .allMatch(point -> sizes.containsKey(FileName.manifest(chain.first(), point)));
    }

    private void classify(String file) {
        FileName name = FileName.parse(file);
        if (name == null) {
            if (!FileName.isHarmless(file)) {
                foreign.add(file);
            }
        } else if (name.type() == FileName.Type.OPEN || name.type() == FileName.Type.DELETING) {
            marks.add(name);
        } else if (!isUnfinished(name)) {
            pointsByChain.computeIfAbsent(name.chain(), _ -> new TreeSet<>()).add(name.point());
        }
    }

    private boolean isUnfinished(FileName name) {
        return sizes.containsKey(FileName.deleting(name.chain()))
                || sizes.containsKey(FileName.open(name.chain(), name.point(), name.run()));
    }

    /** Returns the chains, oldest first. */
    public List<Chain> chains() {
        return pointsByChain.entrySet().stream()
                .map(chain -> new Chain(chain.getKey(), chain.getValue().last()))
                .toList();
    }

    /** Returns the points of a chain that have any file. */
    public NavigableSet<Long> points(Chain chain) {
        return Collections.unmodifiableNavigableSet(
                Objects.requireNonNull(pointsByChain.get(chain.first())));
    }

    public String location() {
        return store.location();
    }

    public int fileCount() {
        return sizes.size();
    }

    public long nextPoint() {
        return chains().stream().mapToLong(Chain::last).max().orElse(0) + 1;
    }

    /** Returns the files that no backup has. */
    public List<BadFile> foreign() {
        return foreign.stream()
                .map(file -> BadFile.foreign(file, "is no file of a backup"))
                .toList();
    }

    /** Returns true if a run has begun to delete the chain since this listing. */
    public boolean isDeletedMeanwhile(Chain chain) {
        Catalog now = new Catalog(store);
        // No run deletes the newest chain, so a lost disk does not pass for a deletion.
        return !now.pointsByChain.containsKey(chain.first())
                && now.pointsByChain.higherKey(chain.first()) != null;
    }

    /** Tells later runs that they must not add to the chain. Needs no lock. */
    public void markDamaged(Chain chain) throws IOException {
        try {
            if (!isMarkedDamaged(chain)) {
                store.put(FileName.damaged(chain.first()), new byte[0]);
            }
        } catch (ObjectStore.Taken _) {
            // Another check has found the damage too.
        }
    }

    public boolean isMarkedDamaged(Chain chain) {
        return sizes.containsKey(FileName.damaged(chain.first()));
    }

    /** Returns true if a run is at work, or was stopped. */
    public boolean hasLeftovers() {
        return !marks.isEmpty();
    }

    /** Returns the packs of a point that neither its manifest nor a stopped run accounts for. */
    List<String> strays(Manifest manifest) {
        Set<String> own = manifest.packs().stream().map(Pack::file).collect(Collectors.toSet());
        return files(manifest.file().replace(".manifest.json", "-")).stream()
                .filter(file ->
                        !own.contains(file)
                                && !isUnfinished(Objects.requireNonNull(FileName.parse(file))))
                .toList();
    }

    public Manifest manifest(Chain chain, long point) {
        String file = FileName.manifest(chain.first(), point);
        long size = size(file);
        if (size == 0 || size > ManifestCodec.MAX_BYTES) {
            throw BadFile.damaged(file, "it has " + Figures.count(size) + " bytes");
        }
        return ManifestCodec.decode(file, bytes(file, 0, (int) size));
    }

    /** Reads the contents of a point. */
    public SavedPoint open(Manifest manifest) {
        return new SavedPoint(
                manifest, new PackReader(this, manifest.packs().getLast()).contents());
    }

    long sizeOrZero(String file) {
        return sizes.getOrDefault(file, 0L);
    }

    void checkSize(Pack pack) {
        long size = size(pack.file());
        if (size != pack.size()) {
            throw BadFile.damaged(
                    pack.file(),
                    "it has "
                            + Figures.count(size)
                            + " bytes instead of "
                            + Figures.count(pack.size()));
        }
    }

    private long size(String file) {
        Long size = sizes.get(file);
        if (size == null) {
            throw BadFile.missing(file);
        }
        return size;
    }

    ByteBuffer bytes(String file, long position, int length) {
        byte[] bytes = new byte[length];
        try (InputStream in = store.read(file, position, length)) {
            // The JDK keeps a direct buffer as large as each thread's largest read.
            for (int at = 0; at < length; ) {
                int count = in.read(bytes, at, Math.min(length - at, READ_BYTES));
                if (count < 0) {
                    throw BadFile.damaged(file, "it ends early");
                }
                at += count;
            }
        } catch (ObjectStore.Missing _) {
            throw BadFile.missing(file);
        } catch (IOException | StoreSettingsException e) {
            throw StoreCalls.failure(e);
        }
        return ByteBuffer.wrap(bytes);
    }

    /** Removes the files of stopped runs. The caller has held the lock since before the listing. */
    public void removeLeftovers() {
        for (FileName mark : marks) {
            if (mark.type() == FileName.Type.DELETING) {
                remove(FileName.folder(mark.chain()), FileName.deleting(mark.chain()));
            } else {
                String file = FileName.open(mark.chain(), mark.point(), mark.run());
                remove(mayBeCommitted(mark) ? file : file.replace(".open", "-"), file);
            }
        }
        marks.clear();
    }

    private boolean mayBeCommitted(FileName mark) {
        try {
            return manifest(new Chain(mark.chain(), mark.point()), mark.point())
                    .packs()
                    .getFirst()
                    .file()
                    .contains(mark.run());
        } catch (BadFile e) {
            return e.reason() != BadFile.Reason.MISSING;
        }
    }

    /** Deletes a chain. After a kill, the chain counts as deleted, and its files as leftovers. */
    public void delete(Chain chain) {
        StoreCalls.run(() -> store.put(FileName.deleting(chain.first()), new byte[0]));
        remove(FileName.folder(chain.first()), FileName.deleting(chain.first()));
        pointsByChain.remove(chain.first());
    }

    private void remove(String prefix, String mark) {
        List<String> files = files(prefix);
        try (ReadAhead calls = new ReadAhead()) {
            for (String file : files) {
                if (!file.equals(mark)) {
                    calls.add(
                            0,
                            () -> {
                                StoreCalls.run(() -> store.delete(file));
                                return file;
                            },
                            sizes::remove);
                }
            }
            calls.finish();
        }
        StoreCalls.run(() -> store.delete(mark));
        sizes.remove(mark);
    }

    private List<String> files(String prefix) {
        return sizes.subMap(prefix, prefix + Character.MAX_VALUE).keySet().stream()
                .filter(file -> FileName.parse(file) != null || FileName.isDamageMark(file))
                .toList();
    }
}
