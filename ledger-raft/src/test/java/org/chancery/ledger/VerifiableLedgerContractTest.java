package org.chancery.ledger;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.chancery.ledger.log.ReferenceMerkleTree;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.junit.jupiter.api.Test;

/** The rest of the contract, for ledgers that have a Merkle tree, keys, and leaves that are committed elsewhere. */
public abstract class VerifiableLedgerContractTest extends LedgerContractTest {

    /** The key that verifies the ledger's checkpoints. */
    protected abstract VerifierKey logKey() throws Exception;

    /** Commits an entry for which no local {@link Ledger#append} waits. */
    protected abstract void commitElsewhere(LedgerEntry entry) throws Exception;

    @Test
    void followerReceivesLeavesCommittedElsewhereOnceAndInOrder() throws Exception {
        BlockingQueue<Leaf> delivered = new LinkedBlockingQueue<>();
        long start = ledger().subscribe(delivered::add);

        commitElsewhere(newEntry());
        append(newEntry());
        commitElsewhere(newEntry());

        for (long index : List.of(start, start + 2)) {
            assertThat(delivered.poll(1, MINUTES)).usingRecursiveComparison().isEqualTo(ledger().leaf(index));
        }
        assertThat(delivered).isEmpty();
        assertThat(ledger().head().root()).isEqualTo(referenceTree().root((int) size()));
    }

    @Test
    void rootIsTheRfc6962HashOfThePublicParts() {
        ReferenceMerkleTree reference = referenceTree();
        for (int i = 0; i < 9; i++) {
            assertThat(ledger().head()).isEqualTo(new TreeHead(reference.size(), reference.root(reference.size())));
            LedgerEntry entry = newEntry();
            append(entry);
            reference.add(entry.publicPart());
        }
    }

    @Test
    void proofsMatchRfc6962WithinAndAcrossTiles() {
        ledger().append(newEntries(TileReader.WIDTH + 10), term());
        ReferenceMerkleTree reference = referenceTree();

        for (int size : List.of(1, 2, 7, TileReader.WIDTH, TileReader.WIDTH + 1, reference.size())) {
            for (int index : List.of(0, size / 2, size - 1)) {
                assertThat(ledger().inclusionProof(index, size)).isEqualTo(reference.inclusion(index, size));
                assertThat(ledger().consistencyProof(index + 1, size))
                        .isEqualTo(reference.consistency(index + 1, size));
            }
        }
    }

    @Test
    void receiptAndCheckpointVerifyUnderTheLogKey() throws Exception {
        LedgerEntry entry = newEntry();
        long index = append(entry).index();
        append(newEntry());
        ReceiptVerifier verifier = new ReceiptVerifier(List.of(logKey()));

        String receipt = ledger().receipt(index).text();

        assertThat(verifier.verify(receipt.getBytes(UTF_8)))
                .isInstanceOfSatisfying(ReceiptVerdict.Valid.class, valid -> {
                    assertThat(valid.index()).isEqualTo(index);
                    assertThat(valid.record()).isEqualTo(new String(entry.publicPart(), UTF_8));
                });
        String altered =
                receipt.replace(entry.id().toString(), UUID.randomUUID().toString());
        assertThat(verifier.verify(altered.getBytes(UTF_8))).isInstanceOf(ReceiptVerdict.Altered.class);
        TreeHead signed = ledger().checkpoint().head();
        assertThat(signed.size()).isGreaterThan(index);
        assertThat(signed.root()).isEqualTo(referenceTree().root((int) signed.size()));
    }

    @Test
    void encryptedPartHidesItsPlaintextAndDiffersEachTime() {
        UUID id = UUID.randomUUID();
        String secret = "a secret of the applicant";

        byte[] encrypted = ledger().cipher().encrypt(id, secret.getBytes(UTF_8));

        assertThat(new String(encrypted, ISO_8859_1)).doesNotContain(secret);
        assertThat(ledger().cipher().encrypt(id, secret.getBytes(UTF_8))).isNotEqualTo(encrypted);
    }

    @Test
    void encryptedPartIsBoundToItsRecordId() {
        assertUnreadable(UUID.randomUUID(), ledger().cipher().encrypt(UUID.randomUUID(), new byte[] {1, 2, 3}));
    }

    @Test
    void alteredOrTruncatedEncryptedPartIsUnreadable() {
        UUID id = UUID.randomUUID();
        byte[] encrypted = ledger().cipher().encrypt(id, new byte[] {1, 2, 3});

        for (int at = 0; at < encrypted.length; at++) {
            byte[] altered = encrypted.clone();
            altered[at] ^= 1;
            assertUnreadable(id, altered);
            assertUnreadable(id, Arrays.copyOf(encrypted, at));
        }
    }

    private void assertUnreadable(UUID id, byte[] encrypted) {
        assertThatThrownBy(() -> ledger().cipher().decrypt(id, encrypted))
                .isInstanceOf(LedgerException.Unreadable.class);
    }

    private ReferenceMerkleTree referenceTree() {
        ReferenceMerkleTree tree = new ReferenceMerkleTree();
        while (tree.size() < size()) {
            ledger().leaves(tree.size(), size()).forEach(leaf -> tree.add(leaf.publicPart()));
        }
        return tree;
    }
}
