package org.chancery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.chancery.ledger.LogKeys;
import org.chancery.ledger.OfficerSignatures;
import org.chancery.rules.CalendarFile;

/**
 * A calendar of the office's own moves every deadline, so it holds only as two officers have signed it.
 *
 * @param data the folder whose {@code officers.vkey} names them
 */
record SignedCalendars(Path data) {

    static final int NEEDED = 2;

    boolean holds(CalendarFile file) {
        return signers(file) >= NEEDED;
    }

    long signers(CalendarFile file) {
        return OfficerSignatures.count(data.resolve("officers.vkey"), note(file), file.signatures());
    }

    /** Adds a line for each of them to the file; returns it as it is then. */
    static CalendarFile sign(Path file, List<LogKeys.Officer> officers) throws IOException {
        CalendarFile.read(file);
        if (!Files.readString(file).endsWith("\n")) {
            Files.writeString(file, "\n", StandardOpenOption.APPEND);
        }
        String note = note(CalendarFile.read(file));
        StringBuilder lines = new StringBuilder();
        officers.forEach(officer -> lines.append(CalendarFile.SIGNED + OfficerSignatures.sign(officer, note) + "\n"));
        Files.writeString(file, lines, StandardOpenOption.APPEND);
        return CalendarFile.read(file);
    }

    private static String note(CalendarFile file) {
        return "chancery holiday calendar\n" + file.hash() + "\n";
    }
}
