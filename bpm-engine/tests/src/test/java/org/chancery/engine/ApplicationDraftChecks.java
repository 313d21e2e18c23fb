package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.ApplicationDraftService;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.spi.sql.Jdbc;
import org.junit.jupiter.api.Test;

/** Tests the ownership and lifetime of unsent applications. */
abstract class ApplicationDraftChecks extends AbstractCaseDocumentChecks {

    private final ApplicationDraftService drafts = engine.service(ApplicationDraftService.class);

    ApplicationDraftChecks(DocumentFixture fixture) {
        super(fixture);
    }

    @Test
    void draftIsPrivateUnvalidatedAndReplacedByTheNextOne() {
        drafts.save(applicant, "licence", Map.of("company", "first"));
        drafts.save(applicant, "licence", Map.of("capital", "not a number"));
        assertRejected(
                "document.draft-too-long",
                () -> drafts.save(applicant, "licence", Map.of("plans", "x".repeat(200_000))));

        assertThat(drafts.list(applicant))
                .singleElement()
                .extracting(ApplicationDraftService.Draft::values)
                .isEqualTo(Map.of("capital", "not a number"));
        assertThat(publicRecord(ledgerSize() - 1)).doesNotContain("licence", "capital");
        assertThat(drafts.list(new Actor("p-other", "public", applicant.roles(), Set.of())))
                .isEmpty();
        assertRejected("case.applicants-only", () -> drafts.save(newClerk(), "licence", Map.of()));

        drafts.delete(applicant, "licence");
        assertThat(drafts.list(applicant)).isEmpty();
    }

    @Test
    void savingAgainCreatesNoKeyAndNewDraftsAreLimited() throws SQLException {
        drafts.save(applicant, "licence", Map.of("company", "first"));
        drafts.save(applicant, "licence", Map.of("company", "second"));
        assertThat(countRows("CH_APPLICATION_DRAFT", "PERSON_ID_", applicant.personId()))
                .isEqualTo(1);

        assertRejected("document.rate-limited", () -> {
            for (int draft = 0; draft < 11; draft++) {
                drafts.delete(applicant, "licence");
                drafts.save(applicant, "licence", Map.of());
            }
        });
    }

    @Test
    void keyOfAnExpiredDraftIsErased() throws SQLException {
        drafts.save(applicant, "licence", Map.of("company", "unsent"));
        String keyId;
        try (Connection connection = DatabaseFixture.connect(node.databaseConfig())) {
            String sql = "select KEY_ID_ from CH_APPLICATION_DRAFT where PERSON_ID_ = ?";
            keyId = Jdbc.strings(connection, sql, applicant.personId()).getFirst();
        }
        fixture.runWithClockOffset(
                ApplicationDraftService.RETENTION,
                () -> assertThat(drafts.list(applicant)).isEmpty());
        assertThat(node.keys.isErased(keyId)).isFalse();

        fixture.runWithClockOffset(Duration.ofHours(-2), () -> drafts.delete(applicant, "licence"));

        await().until(() -> countRows("CH_APPLICATION_DRAFT", "KEY_ID_", keyId) == 0);
        assertThat(node.keys.isErased(keyId)).isTrue();
        assertThat(node.keys.isErased(applicant.personId())).isFalse();
    }
}
