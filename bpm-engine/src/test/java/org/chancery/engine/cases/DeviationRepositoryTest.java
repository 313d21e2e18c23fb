package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Instant;
import java.util.Base64;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.CaseCertificationService.FindingRef;
import org.chancery.engine.CaseCertificationService.Person;
import org.chancery.engine.register.RegisterRepository;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests two deviations at one location whose reasons were stored before locations had distinguishing marks. */
class DeviationRepositoryTest {

    private static final FindingRef ONE = new FindingRef(3, "Decide", "input-differs", "mark-1");
    private static final FindingRef OTHER = new FindingRef(3, "Decide", "input-differs", "mark-2");
    private static final Person AUDITOR = new Person("anna", "audit", Role.AUDITOR, Instant.EPOCH);
    private static final String GIVEN =
            "{\"by\":\"ben\",\"org\":\"it\",\"role\":\"ADMINISTRATOR\",\"at\":\"2030-01-01T00:00:00Z\",";

    private Connection connection;
    private RegisterRepository tables;
    private DeviationRepository repository;

    @BeforeEach
    void insertLegacyReason() throws Exception {
        connection = DriverManager.getConnection("jdbc:h2:mem:" + System.nanoTime());
        try (Statement statement = connection.createStatement()) {
            for (String ddl : RegisterRepository.DDL) {
                statement.execute(ddl);
            }
        }
        tables = new RegisterRepository(connection);
        tables.putIfAbsent("chancery.deviation-grounds", legacyKey() + " 0", GIVEN + "\"ground\":\"on paper\"}");
        repository = new DeviationRepository(connection, "A-1");
    }

    @AfterEach
    void close() throws Exception {
        connection.close();
    }

    private static String legacyKey() throws Exception {
        byte[] hash =
                MessageDigest.getInstance("SHA-256").digest("Decide\ninput-differs".getBytes(StandardCharsets.UTF_8));
        return "A-1 3 " + Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    }

    @Test
    void eachDeviationIsConfirmedSeparately() {
        assertThat(repository.findReasons(OTHER))
                .isEqualTo(repository.findReasons(ONE))
                .hasSize(1);
        assertThat(repository.confirm(ONE, 0, AUDITOR)).isTrue();
        assertThat(repository.confirm(ONE, 0, AUDITOR)).isFalse();
        assertThat(repository.findConfirmation(OTHER)).isEmpty();
        assertThat(repository.confirm(OTHER, 0, AUDITOR)).isTrue();
        assertThat(repository.findConfirmation(OTHER)).isPresent();
    }

    @Test
    void unmarkedConfirmationCoversBothDeviations() throws Exception {
        tables.putIfAbsent("chancery.deviations-recorded", legacyKey(), GIVEN + "\"number\":\"0\"}");
        assertThat(repository.findConfirmation(ONE))
                .isEqualTo(repository.findConfirmation(OTHER))
                .isPresent();
        assertThat(repository.confirm(OTHER, 0, AUDITOR)).isFalse();
    }
}
