package org.chancery.ledger.log;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The result of a read-only scan of the journal.
 *
 * @param opening its first frame
 * @param length bytes up to the end of its last valid frame
 * @param durable bytes known to be durable according to the sync marker
 * @param asOpened whether the header is in the current format and nothing follows the last valid frame
 */
record JournalCheck(JournalFrame.Opening opening, long length, long durable, boolean asOpened) {

    /**
     * Returns whether the journal must be rewritten before appending. After a failed fsync, the operating system treats
     * unwritten pages as clean and serves them from memory until power is lost; a later fsync reports no error.
     */
    boolean isDoubtful() {
        return !asOpened || length > durable;
    }

    /** @throws org.chancery.ledger.LedgerException.DamagedStore if a synced part is corrupt */
    static JournalCheck of(Path folder, Path file) throws IOException {
        AtomicReference<JournalFrame> first = new AtomicReference<>();
        AtomicLong sound = new AtomicLong();
        long length;
        try {
            length = Journal.scan(file, (position, frame) -> {
                first.compareAndSet(null, frame);
                sound.set(position + JournalFrame.PREFIX + frame.body().length);
            });
        } catch (JournalFrame.Malformed e) {
            throw Damage.of(folder, file, sound.get(), e.getMessage());
        }
        if (!(first.get() instanceof JournalFrame.Opening opening)) {
            throw Damage.of(folder, file, 0, "its first frame is corrupt");
        }
        byte[] begun = opening.encode();
        Optional<SyncMark> mark = SyncMark.read(folder, folder.resolve("synced"));
        if (mark.isPresent() && mark.get().base() > opening.base()) {
            throw Damage.of(folder, file, 0, "it was replaced by an older journal");
        }
        long durable = mark.filter(known -> known.base() == opening.base())
                .map(SyncMark::length)
                .orElse((long) begun.length); // the header is always durable
        if (durable > length) {
            throw Damage.of(folder, file, length, "a corrupt frame in a part that was synced");
        }
        boolean asOpened = Files.size(file) == length && Arrays.equals(begun, head(file, begun.length));
        return new JournalCheck(opening, length, durable, asOpened);
    }

    private static byte[] head(Path file, int bytes) throws IOException {
        try (FileInputStream in = new FileInputStream(file.toFile())) {
            return in.readNBytes(bytes);
        }
    }
}
