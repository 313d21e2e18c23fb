package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Instant;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.cases.CaseCertificationService.FindingRef;
import org.chancery.engine.api.cases.CaseCertificationService.Person;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests two deviations at one location that differ only in their marks. */
class DeviationRepositoryTest {

    private static final FindingRef ONE = new FindingRef(3, "Decide", "input-differs", "mark-1");
    private static final FindingRef OTHER = new FindingRef(3, "Decide", "input-differs", "mark-2");
    private static final Person AUDITOR = new Person("anna", "audit", Role.AUDITOR, Instant.EPOCH);

    private Connection connection;
    private DeviationRepository repository;

    @BeforeEach
    void createTables() throws Exception {
        connection = DriverManager.getConnection("jdbc:h2:mem:" + System.nanoTime());
        try (Statement statement = connection.createStatement()) {
            for (String ddl : KeyValueRepository.DDL) {
                statement.execute(ddl);
            }
        }
        repository = new DeviationRepository(connection, "A-1");
    }

    @AfterEach
    void close() throws Exception {
        connection.close();
    }

    @Test
    void eachDeviationIsConfirmedSeparately() {
        assertThat(repository.addReason(ONE, 0, AUDITOR, "on paper")).isTrue();
        assertThat(repository.findReasons(ONE)).hasSize(1);
        assertThat(repository.findReasons(OTHER)).isEmpty();
        assertThat(repository.confirm(ONE, 0, AUDITOR)).isTrue();
        assertThat(repository.confirm(ONE, 0, AUDITOR)).isFalse();
        assertThat(repository.findConfirmation(OTHER)).isEmpty();
        assertThat(repository.confirm(OTHER, 0, AUDITOR)).isTrue();
        assertThat(repository.findConfirmation(OTHER)).isPresent();
    }
}
