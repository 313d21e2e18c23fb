package org.chancery.console.users;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.chancery.console.invitations.InvitationService.NewUser;
import org.chancery.console.invitations.UserSummary.AccessFields;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.SpreadsheetText;

/** Reads new users from a CSV file (RFC 4180, see {@link SpreadsheetText}). A cell separates several roles or groups by spaces. */
final class UserFileParser {

    static final int MAX_BYTES = 256 * 1024;

    private static final List<String> COLUMNS =
            List.of("username", "name", "department", "roles", "groups", "identifier");

    private UserFileParser() {}

    /** @throws EngineException.InvalidInput if the file has another encoding, other columns, a damaged cell or an unknown role */
    static List<NewUser> parse(byte[] file) {
        try (Reader text = SpreadsheetText.open(() -> new ByteArrayInputStream(file))) {
            List<CSVRecord> rows = CSVParser.parse(text, CSVFormat.DEFAULT).getRecords();
            if (file.length > MAX_BYTES
                    || rows.isEmpty()
                    || !rows.getFirst().toList().equals(COLUMNS)
                    || rows.stream().anyMatch(row -> row.size() != COLUMNS.size())) {
                throw new EngineException.InvalidInput("file", "user.file", Map.of());
            }
            return rows.stream().skip(1).map(UserFileParser::toUser).toList();
        } catch (IOException | UncheckedIOException malformed) {
            throw new EngineException.InvalidInput("file", "user.file", Map.of());
        }
    }

    private static NewUser toUser(CSVRecord row) {
        if (row.stream().map(String::strip).anyMatch(SpreadsheetText::isDamaged)) {
            throw new EngineException.InvalidInput(
                    "file", "user.damaged", Map.of("position", row.getRecordNumber() - 1));
        }
        List<Role> roles = words(row.get(3))
                .map(word -> Stream.of(Role.values())
                        .filter(role -> role.name().equalsIgnoreCase(word))
                        .findFirst()
                        .orElseThrow(() -> new EngineException.InvalidInput(
                                "file",
                                "user.unknown-role",
                                Map.of(
                                        "position",
                                        row.getRecordNumber() - 1,
                                        "roles",
                                        Arrays.toString(Role.values())))))
                .toList();
        AccessFields access = new AccessFields(
                row.get(2).strip(),
                roles,
                words(row.get(4)).toList(),
                "",
                row.get(5).strip());
        return new NewUser(row.get(0), row.get(1), access.toAccess());
    }

    private static Stream<String> words(String cell) {
        return Stream.of(cell.split("\\s+")).filter(word -> !word.isEmpty());
    }
}
