package org.chancery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.ledger.raft.keyadmin.OfficerSignatures;
import org.chancery.rules.CalendarFile;

/**
 * Signs and verifies custom calendars. A calendar affects every deadline, so two officers must sign it.
 *
 * @param data the directory whose {@code officers.vkey} lists the officers
 */
public record CalendarSignatures(Path data) {

    public static final int REQUIRED_SIGNERS = 2;

    boolean isApproved(CalendarFile file) {
        return countSigners(file) >= REQUIRED_SIGNERS;
    }

    public long countSigners(CalendarFile file) {
        return OfficerSignatures.count(data.resolve("officers.vkey"), note(file), file.signatures());
    }

    /** Appends one signature line per officer and returns the updated file. */
    public static CalendarFile sign(Path file, List<LogKeyAdmin.Officer> officers) throws IOException {
        CalendarFile.read(file);
        if (!Files.readString(file).endsWith("\n")) {
            Files.writeString(file, "\n", StandardOpenOption.APPEND);
        }
        String note = note(CalendarFile.read(file));
        StringBuilder lines = new StringBuilder();
        officers.forEach(
                officer -> lines.append(CalendarFile.SIGNATURE_PREFIX + OfficerSignatures.sign(officer, note) + "\n"));
        Files.writeString(file, lines, StandardOpenOption.APPEND);
        return CalendarFile.read(file);
    }

    private static String note(CalendarFile file) {
        return "chancery holiday calendar\n" + file.hash() + "\n";
    }
}
