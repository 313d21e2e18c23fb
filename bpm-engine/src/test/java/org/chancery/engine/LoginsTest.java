package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNode.agrees;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.chancery.engine.Logins.Entry;
import org.chancery.engine.Logins.Guest;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Report;
import org.chancery.engine.Logins.Seen;
import org.chancery.engine.Logins.Use;
import org.chancery.engine.Logins.Way;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the login audit and passkeys on a gated node. */
@EachDatabase
class LoginsTest {

    private static final Instant NINE = Instant.parse("2026-12-18T01:00:00Z");
    private static final Entry CAME = new Entry(NINE, Way.PASSWORD, Outcome.SIGNED_IN, "p-li", "203.0.113.7", "s1", 1);
    private static final Entry GUESSED =
            new Entry(NINE.plusSeconds(1), Way.PROGRAM, Outcome.REFUSED, "", "198.51.100.9", "", 40);
    private static final Entry LEFT = new Entry(NINE.plusSeconds(2), Way.PASSWORD, Outcome.ENDED, "p-li", "", "s1", 1);

    @TempDir
    private Path folder;

    private LicenceNode node;
    private Engine engine;
    private Logins logins;

    @BeforeEach
    void start() {
        node = new LicenceNode(folder);
        engine = node.start();
        logins = engine.workplace().logins();
    }

    @AfterEach
    void stop() {
        engine.close();
    }

    private static Report report(String id, Entry... entries) {
        return new Report(id, "voter-2", List.of(entries), List.of(), List.of());
    }

    private List<Entry> all() {
        return logins.entries(AUDITOR, Optional.empty(), false, 0, 50).stream()
                .map(Seen::entry)
                .toList();
    }

    private void behindItsBack(String sql) throws Exception {
        try (Connection connection = TrialDatabase.connect(node.where());
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate(sql)).isPositive();
        }
    }

    @Test
    void aReportIsRecordedOnceNamesNobodyInPublicAndIsForgottenWithItsPerson() throws Exception {
        Report first = new Report("a", "voter-2", List.of(CAME, GUESSED), List.of(), List.of(new Guest("p-li", "Li")));
        node.ledger.quorum(false);
        assertThatThrownBy(() -> logins.note(first)).isInstanceOf(EngineException.class);
        node.ledger.quorum(true);
        LicenceNode.await(engine, Availability.OPEN);
        logins.note(first);
        logins.note(first);
        assertThat(logins.hasEnded("s1")).isFalse();
        logins.note(report("b", LEFT));

        assertThat(all()).containsExactly(LEFT, GUESSED, CAME);
        assertThat(logins.hasEnded("s1")).isTrue();
        assertThat(logins.guest("p-li")).contains("Li");
        assertThat(logins.entries(AUDITOR, Optional.empty(), true, 0, 50))
                .containsExactly(new Seen("voter-2", GUESSED));
        assertThat(logins.entries(AMR_LI, Optional.of("p-li"), false, 1, 50))
                .containsExactly(new Seen("voter-2", CAME));
        for (Optional<String> whose : List.of(Optional.of("p-li"), Optional.of(""), Optional.<String>empty())) {
            assertThatThrownBy(() -> logins.entries(AMR_WANG, whose, false, 0, 50))
                    .hasMessage("logins.auditors-only");
        }
        assertThat(lawfulRecords())
                .filteredOn(record -> record.contains("\"logins\""))
                .hasSize(2)
                .noneMatch(record -> record.contains("p-li\"") || record.contains("203.0"));
        try (Connection connection = TrialDatabase.connect(node.where());
                ResultSet rows = connection.createStatement().executeQuery("select NETWORK_ from CH_LOGIN")) {
            while (rows.next()) {
                assertThat(new String(rows.getBytes(1), StandardCharsets.ISO_8859_1))
                        .doesNotContain("203.0.113", "198.51.100");
            }
        }

        node.keys.erase("p-li");
        logins.note(report("c", CAME));
        assertThat(all()).extracting(Entry::network).containsExactly("", "198.51.100.9", "", "");
        assertThat(logins.guest("p-li")).isEmpty();
        agrees(engine);

        behindItsBack("delete from CH_LOGIN where OUTCOME_ = 'REFUSED'");
        assertThat(engine.audit(AUDITOR).differences())
                .singleElement()
                .asString()
                .contains("CH_LOGIN");
    }

    @Test
    void aPasskeyIsItsPersonsAlone() throws Exception {
        logins.addPasskey(AMR_LI, "k1", "工作电脑", "proof");
        logins.addPasskey(AMR_WANG, "k2", "phone", "other");
        assertThatThrownBy(() -> logins.addPasskey(AMR_WANG, "k1", "mine now", "other"))
                .isInstanceOf(EngineException.AlreadyDone.class);
        assertThatThrownBy(() -> logins.addPasskey(AMR_LI, "k3", "two\nlines", "proof"))
                .hasMessageContaining("passkey.name");
        assertThatThrownBy(() -> logins.removePasskey(AMR_WANG, "k1")).isInstanceOf(EngineException.NotFound.class);

        Use later = new Use("k1", NINE, 7);
        logins.note(new Report("a", "voter-1", List.of(CAME), List.of(later, new Use("k1", NINE, 5)), List.of()));
        assertThat(logins.passkeys(AMR_LI)).singleElement().satisfies(passkey -> {
            assertThat(passkey.name()).isEqualTo("工作电脑");
            assertThat(passkey.credential()).isEqualTo("proof");
            assertThat(passkey.lastUse()).contains(later);
        });
        logins.removePasskey(AMR_LI, "k1");
        assertThat(logins.passkey("k1")).isEmpty();
        for (int i = 0; i < Logins.MOST_PASSKEYS; i++) {
            logins.addPasskey(AMR_LI, "many" + i, "one of many", "proof");
        }
        assertThatThrownBy(() -> logins.addPasskey(AMR_LI, "k4", "one more", "proof"))
                .hasMessageContaining("passkey.too-many");
        assertThat(lawfulRecords()).anyMatch(record -> record.contains("passkey-removed"));
        agrees(engine);

        assertThat(logins.passkey("k2")).isPresent();
        behindItsBack("update CH_PASSKEY set PERSON_ = 'p-li' where ID_ = 'k2'");
        assertThat(logins.passkey("k2")).isEmpty();
    }

    /** Returns all public parts, and asserts that each is conformant. */
    private List<String> lawfulRecords() {
        Judge judge = engine.judge();
        return LongStream.range(0, node.ledger.head().size())
                .mapToObj(index -> {
                    byte[] record = node.ledger.leaf(index).publicPart();
                    assertThat(judge.judge(index, record)).allMatch(Judgement.Lawful.class::isInstance);
                    return new String(record, StandardCharsets.UTF_8);
                })
                .toList();
    }
}
