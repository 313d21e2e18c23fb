package org.chancery.ledger.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Maps record ids to leaf indexes. The newest leaves (at most 65,536 plus the journal) are in memory; older ones are in
 * one file per 65,536 leaves. A lookup reads two locations per file: about 2 µs per million leaves.
 */
final class RecordIdIndex {

    /** Leaves per file; a multiple of {@link TiledMerkleTree#WIDTH}. */
    static final int GROUP_SIZE = 65_536;

    private final DiskIo disk;
    private final Path directory;
    private final Map<UUID, Long> recent = new HashMap<>();
    private final List<RecordIdFile> files = new ArrayList<>();

    RecordIdIndex(DiskIo disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Opens the files for the leaves below {@code base}, rebuilding missing or invalid ones. */
    void open(long base, TileFileReader tileFiles) throws IOException {
        for (long group = 0; group < base / GROUP_SIZE; group++) {
            Path file = TilePath.ids(directory, group);
            long firstLeaf = group * GROUP_SIZE;
            Optional<RecordIdFile> existing = RecordIdFile.open(file).filter(ids -> ids.firstLeaf() == firstLeaf);
            if (existing.isEmpty()) {
                readBundles(firstLeaf, firstLeaf + GROUP_SIZE, tileFiles);
                writeGroup(group);
            } else {
                files.add(existing.get());
            }
        }
        readBundles(base / GROUP_SIZE * GROUP_SIZE, base, tileFiles);
    }

    private void readBundles(long from, long to, TileFileReader tileFiles) {
        for (long n = from / TiledMerkleTree.WIDTH; n < to / TiledMerkleTree.WIDTH; n++) {
            PrivateBundleHeader bundle = tileFiles.privateBundle(n);
            tileFiles.checkPrivateLength(n, bundle);
            for (int i = 0; i < TiledMerkleTree.WIDTH; i++) {
                recent.put(bundle.parts().get(i).id(), bundle.firstLeaf() + i);
            }
        }
    }

    void add(UUID id, long index) {
        recent.put(id, index);
    }

    Optional<Long> find(UUID id) {
        Long index = recent.get(id);
        if (index != null) {
            return Optional.of(index);
        }
        for (RecordIdFile file : files) {
            Optional<Long> found = file.find(id);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** @throws org.chancery.ledger.LedgerException.DamagedStore unless the id maps to this leaf */
    void requireAt(UUID id, long index) {
        int group = (int) (index / GROUP_SIZE);
        Optional<Long> found = group < files.size() ? files.get(group).find(id) : Optional.ofNullable(recent.get(id));
        if (found.filter(at -> at == index).isEmpty()) {
            throw StoreErrors.damaged(
                    directory,
                    TilePath.ids(directory, group),
                    0,
                    "its ids do not map to leaf " + index + " (remove this file and it is rebuilt at startup)");
        }
    }

    /** Writes the missing files of the groups below {@code base}. */
    void writeFullGroups(long base) throws IOException {
        while ((files.size() + 1L) * GROUP_SIZE <= base) {
            writeGroup(files.size());
        }
    }

    /** Writes one group's file. All its ids must be in memory. */
    private void writeGroup(long group) throws IOException {
        Path file = TilePath.ids(directory, group);
        long end = (group + 1) * GROUP_SIZE;
        Map<UUID, Long> ids = new HashMap<>(recent);
        ids.values().removeIf(index -> index >= end);
        disk.createDirectories(file.getParent());
        disk.writeAtomically(file, List.of(RecordIdFile.encode(group * GROUP_SIZE, ids)));
        RecordIdFile written =
                RecordIdFile.open(file).orElseThrow(() -> new IOException(file + " does not read back as written"));
        files.add(written);
        recent.values().removeIf(index -> index < end);
    }
}
