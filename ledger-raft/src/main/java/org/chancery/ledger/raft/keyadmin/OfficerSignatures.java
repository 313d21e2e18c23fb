package org.chancery.ledger.raft.keyadmin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.KeyOfficers;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;

/** Creates and verifies C2SP signed-note signature lines of the officers in {@code officers.vkey}. */
public final class OfficerSignatures {

    private OfficerSignatures() {}

    /**
     * @param text starts with its document type and ends in a newline
     * @return the signature line without its terminator
     * @throws LedgerException.Unavailable if the officer's key is unusable
     */
    public static String sign(LogKeyAdmin.Officer officer, String text) {
        if (!Files.exists(officer.file())) {
            throw new LedgerException.Unavailable("Nothing was signed: there is no key in " + officer.file() + ".");
        }
        FileSigningKey key = FileSigningKey.open(officer.file(), KeyChangeAuthorization.ROLE, officer.name());
        return key.signNote(text).signatures().getFirst().line().strip();
    }

    /**
     * Counts the distinct active officers who signed the text; 0 if the officers file is missing or unreadable.
     * Malformed lines are ignored.
     */
    public static long count(Path officers, String text, List<String> lines) {
        List<SignedNote> notes =
                lines.stream().flatMap(line -> parseNote(text, line)).toList();
        try {
            return KeyOfficers.parse(Files.readString(officers)).all().stream()
                    .filter(KeyOfficers.Officer::isActive)
                    .filter(officer -> notes.stream()
                            .anyMatch(note ->
                                    officer.key().verify(note, note.signatures().getFirst())))
                    .count();
        } catch (IOException | MalformedTextException e) {
            return 0;
        }
    }

    private static Stream<SignedNote> parseNote(String text, String line) {
        try {
            return Stream.of(new SignedNote(
                    text, SignedNote.parse(text + "\n" + line + "\n").signatures()));
        } catch (MalformedTextException e) {
            return Stream.empty();
        }
    }
}
