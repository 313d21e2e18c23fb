package org.chancery.engine.documents;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.ledger.SubjectKeyStore;

/** Reads the comments and documents in another organisation's record, which this node's database does not have yet. */
public record AuthoredRowReader(SubjectKeyStore keys) {

    /** Returns the text of a new row of {@code CH_COMMENT}; empty if it cannot be read. */
    public Optional<String> readComment(RowImage row) {
        return decrypt(row, CommentStore.encryptionContext((String) row.value("CASE_NUMBER_"), (String)
                        row.value("ID_")))
                .map(text -> new String(text, StandardCharsets.UTF_8));
    }

    /** Returns whether a new row of {@code CH_DOCUMENT} commits to this file, and has its name. */
    public boolean commitsTo(RowImage row, String name, byte[] content) {
        String stored =
                UploadTypeDetector.sanitizeName(name, DocumentService.Type.valueOf((String) row.value("TYPE_")));
        int salt = CaseDocumentStore.SALT_BYTES;
        return decrypt(row, CaseDocumentStore.encryptionContext((String) row.value("CASE_NUMBER_"), (String)
                        row.value("ID_")))
                .filter(label -> new String(label, salt, label.length - salt, StandardCharsets.UTF_8).equals(stored))
                .map(label -> JointSubjectKey.commitment(Arrays.copyOf(label, salt), content))
                .filter(commitment -> commitment.equals(row.value("COMMITMENT_")))
                .isPresent();
    }

    private Optional<byte[]> decrypt(RowImage row, String context) {
        return row.value("CIPHERTEXT_") instanceof byte[] ciphertext
                ? JointSubjectKey.decrypt(keys, context, ciphertext)
                : Optional.empty();
    }
}
