package org.chancery.engine.fonts;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.cases.CaseStore;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.printing.FontSet;

/** Accesses {@code CH_FONT_INCIDENT}, and tells the people in a case when its documents begin or end to wait. */
public record FontIncidentStore(Connection connection, SubjectKeyStore keys, EngineConfig config) {

    private static final int MAX_CHARACTERS = 200;
    private static final int PAGE_SIZE = 1000;

    /** @param characters empty once one of their subjects is erased */
    public record Incident(String caseNumber, String name, String characters, Instant at) {}

    /** Returns whether it has opened one: the text cannot be printed, and the document had no incident. */
    public boolean open(String caseNumber, String name, String text, Set<String> subjects) {
        SortedSet<Integer> missing = new FontSet(config.documents().fonts()).findMissing(text);
        if (missing.isEmpty()) {
            return false;
        }
        Set<String> waiting = lockAndFindNames(caseNumber);
        if (waiting.contains(name)) {
            return false;
        }
        // Without spaces, so that the letters of a shaped script again have to be in one font.
        byte[] characters = missing.stream()
                .limit(MAX_CHARACTERS)
                .map(Character::toString)
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
        Map<String, byte[]> existing = new HashMap<>();
        subjects.forEach(subject -> keys.find(subject).ifPresent(key -> existing.put(subject, key)));
        Jdbc.update(
                connection,
                "insert into CH_FONT_INCIDENT (CASE_, NAME_, CHARACTERS_, ENCRYPTED_, AT_) values (?, ?, ?, ?, ?)",
                caseNumber,
                name,
                Base64.getEncoder()
                        .encodeToString(
                                existing.isEmpty()
                                        ? characters
                                        : new JointSubjectKey(existing)
                                                .encrypt(encryptionContext(caseNumber, name), characters)),
                existing.isEmpty() ? 0 : 1,
                config.clock().instant());
        if (waiting.isEmpty()) {
            notify(caseNumber, true);
        }
        return true;
    }

    /** Closes an incident. The people in the case are told when its last one ends, unless by an erasure. */
    public void close(Incident incident) {
        Set<String> waiting = lockAndFindNames(incident.caseNumber());
        Jdbc.update(
                connection,
                "delete from CH_FONT_INCIDENT where CASE_ = ? and NAME_ = ?",
                incident.caseNumber(),
                incident.name());
        if (waiting.equals(Set.of(incident.name())) && !incident.characters().isEmpty()) {
            notify(incident.caseNumber(), false);
        }
    }

    private Set<String> lockAndFindNames(String caseNumber) {
        CaseStore cases = EngineTransaction.of(connection).cases();
        cases.findByNumber(caseNumber); // it may be archived
        cases.lock(caseNumber);
        return findNames(caseNumber);
    }

    public Set<String> findNames(String caseNumber) {
        return Set.copyOf(Jdbc.strings(connection, "select NAME_ from CH_FONT_INCIDENT where CASE_ = ?", caseNumber));
    }

    /** Returns a page of incidents, oldest first. The first page is 0. */
    public List<Incident> findPage(int page) {
        return Jdbc.query(
                connection,
                "select * from CH_FONT_INCIDENT order by AT_, CASE_, NAME_ limit ? offset ?",
                row -> {
                    String number = row.getString("CASE_");
                    String name = row.getString("NAME_");
                    byte[] stored = Base64.getDecoder().decode(row.getString("CHARACTERS_"));
                    byte[] characters = row.getInt("ENCRYPTED_") == 0
                            ? stored
                            : JointSubjectKey.decrypt(keys, encryptionContext(number, name), stored)
                                    .orElse(new byte[0]);
                    return new Incident(
                            number,
                            name,
                            new String(characters, StandardCharsets.UTF_8),
                            Instant.ofEpochMilli(row.getLong("AT_")));
                },
                PAGE_SIZE,
                page * PAGE_SIZE);
    }

    private void notify(String caseNumber, boolean waits) {
        CaseExtension.installed().forEach(module -> module.onDocumentDelay(caseNumber, waits, config.clock()));
    }

    private static String encryptionContext(String caseNumber, String name) {
        return "characters " + caseNumber + " " + name;
    }
}
