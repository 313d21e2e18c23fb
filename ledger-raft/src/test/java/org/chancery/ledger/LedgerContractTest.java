package org.chancery.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The contract of {@link Ledger} that every implementation must keep. Subclasses may share one ledger between tests, so
 * no test assumes that it is empty.
 */
public abstract class LedgerContractTest {

    private static final int PAGE_SIZE = 1_000;

    /** Returns the ledger under test: writable, the same throughout a test, and not used concurrently. */
    protected abstract Ledger ledger();

    @Test
    void entriesBecomeLeavesInTheOrderOfTheirAppends() {
        long start = size();
        for (long index = start; index < start + 3; index++) {
            LedgerEntry entry = newEntry();
            assertThat(ledger().find(entry.id())).isEmpty();

            AppendResult committed = append(entry);

            assertThat(committed).isEqualTo(new AppendResult(entry.id(), index, term()));
            assertThat(ledger().find(entry.id())).contains(committed);
            assertThat(ledger().leaf(index))
                    .usingRecursiveComparison()
                    .isEqualTo(new Leaf(index, term(), entry.id(), entry.publicPart(), entry.privatePart()));
            assertThat(size()).isEqualTo(index + 1);
        }
    }

    @Test
    void knownIdReturnsTheExistingLeafWhateverItsContentAndTerm() {
        LedgerEntry entry = newEntry();
        AppendResult first = append(entry);
        TreeHead before = ledger().head();

        assertThat(append(new LedgerEntry(entry.id(), newEntry().publicPart(), new byte[0])))
                .isEqualTo(first);
        assertThat(ledger().append(entry, term() - 1)).isEqualTo(first);

        assertThat(ledger().head()).isEqualTo(before);
        assertThat(ledger().leaf(first.index()).publicPart()).isEqualTo(entry.publicPart());
    }

    @Test
    void batchReturnsResultsInTheGivenOrderAndCanBeRepeated() {
        List<LedgerEntry> entries = newEntries(5);
        long start = size();
        append(entries.get(2));

        List<AppendResult> committed = ledger().append(entries, term());

        assertThat(committed.stream().map(AppendResult::id))
                .isEqualTo(entries.stream().map(LedgerEntry::id).toList());
        assertThat(committed).allMatch(one -> ledger().leaf(one.index()).id().equals(one.id()));
        assertThat(ledger().append(entries, term())).isEqualTo(committed);
        assertThat(size()).isEqualTo(start + entries.size());
    }

    @Test
    void entryDecidedInAnotherTermIsRejected() {
        assertRejected(newEntry(), term() - 1, LedgerException.StaleTerm.class);
        assertRejected(newEntry(), term() + 1, LedgerException.StaleTerm.class);
    }

    @Test
    void sizeLimitsAreExact() {
        int maxPublic = Ledger.MAX_PUBLIC_BYTES;
        int maxPrivate = Ledger.MAX_PRIVATE_BYTES;
        assertRejected(entryOfSize(maxPublic + 1, 0), term(), LedgerException.TooLarge.class);
        assertRejected(entryOfSize(1, maxPrivate + 1), term(), LedgerException.TooLarge.class);

        Leaf largest = ledger().leaf(append(entryOfSize(maxPublic, maxPrivate)).index());

        assertThat(largest.publicPart().length).isEqualTo(maxPublic);
        assertThat(largest.privatePart().length).isEqualTo(maxPrivate);
    }

    @Test
    void leavesAreReadInPagesThatStopAtTheEndOfTheLog() {
        long start = size();
        ledger().append(newEntries(PAGE_SIZE + 2), term());
        long end = size();

        assertPage(start + 1, start + 3, 2);
        assertPage(start, Long.MAX_VALUE, PAGE_SIZE);
        assertPage(start + PAGE_SIZE, Long.MAX_VALUE, 2);
        assertPage(start, start, 0);
        assertPage(end, end + 5, 0);
        assertPage(end + 1, end + 5, 0);
    }

    @Test
    void followerReceivesNeitherEarlierLeavesNorThoseReturnedToACaller() {
        append(newEntry());
        List<Leaf> delivered = new CopyOnWriteArrayList<>();

        assertThat(ledger().subscribe(delivered::add)).isEqualTo(size());
        append(newEntry());
        append(newEntry());

        assertThat(delivered).isEmpty();
    }

    @Test
    void cipherDecryptsWhatItEncrypted() {
        UUID id = UUID.randomUUID();
        byte[] plain = "private".getBytes(UTF_8);

        byte[] encrypted = ledger().cipher().encrypt(id, plain);

        assertThat(ledger().cipher().decrypt(id, encrypted)).isEqualTo(plain);
        assertThat(ledger().cipher().usesLatestKey(encrypted)).isTrue();
    }

    private void assertRejected(LedgerEntry entry, long term, Class<? extends LedgerException> expected) {
        TreeHead before = ledger().head();
        assertThatThrownBy(() -> ledger().append(entry, term)).isInstanceOf(expected);
        assertThat(ledger().head()).isEqualTo(before);
        assertThat(ledger().find(entry.id())).isEmpty();
    }

    private void assertPage(long from, long to, int count) {
        assertThat(ledger().leaves(from, to).stream().map(Leaf::index))
                .isEqualTo(LongStream.range(from, from + count).boxed().toList());
    }

    protected final long term() {
        return ledger().writableTerm().orElseThrow();
    }

    final long size() {
        return ledger().head().size();
    }

    final AppendResult append(LedgerEntry entry) {
        return ledger().append(entry, term());
    }

    static LedgerEntry newEntry() {
        UUID id = UUID.randomUUID();
        return new LedgerEntry(id, ("{\"id\":\"" + id + "\"}").getBytes(UTF_8), ("private " + id).getBytes(UTF_8));
    }

    static List<LedgerEntry> newEntries(int count) {
        return Stream.generate(LedgerContractTest::newEntry).limit(count).toList();
    }

    private static LedgerEntry entryOfSize(int publicBytes, int privateBytes) {
        return new LedgerEntry(UUID.randomUUID(), new byte[publicBytes], new byte[privateBytes]);
    }
}
