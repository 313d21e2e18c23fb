package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.InboxPermitFixture.CHIEF;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.task.InboxService.Condition;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.SavedFilter;
import org.chancery.engine.api.task.InboxService.Scope;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.api.task.InboxService.Urgency;
import org.chancery.engine.spi.sql.Jdbc;
import org.junit.jupiter.api.Test;

/** Tests a clerk's saved filters and preferences. */
abstract class SavedFilterChecks extends AbstractInboxChecks {

    SavedFilterChecks(InboxNodeFixture fixture) {
        super(fixture);
    }

    @Test
    void filterIsEncryptedAndSharedOnlyWithTheOwnersGroup() {
        Filter filter = ALL.withScope(Scope.MINE, Optional.of(Urgency.OVERDUE))
                .withService("permit", "check", List.of(new Condition("capital", Condition.Operator.AT_LEAST, "5")));
        Sort sort = new Sort(Sort.By.COLUMN, "capital", true);
        inboxes().saveFilter(AMR_LI, "secret", "", ALL, Sort.URGENCY);
        inboxes().saveFilter(AMR_LI, "shared", "amr", ALL, Sort.URGENCY);
        inboxes().saveFilter(AMR_LI, " shared ", "amr", filter, sort);

        assertThat(inboxes().savedFilters(AMR_LI)).map(SavedFilter::name).containsExactly("secret", "shared");
        SavedFilter shared = inboxes().savedFilters(AMR_WANG).getFirst();
        assertThat(inboxes().savedFilters(AMR_WANG))
                .containsExactly(new SavedFilter(shared.id(), "shared", "amr", false, filter, sort));
        assertThat(inboxes().savedFilters(TAX_ZHAO)).isEmpty();
        List<String> rows = transactions()
                .run(connection -> Jdbc.query(
                        connection,
                        "select CIPHERTEXT_ from CH_FILTER",
                        row -> new String(row.getBytes(1), StandardCharsets.ISO_8859_1)));
        assertThat(rows).hasSize(2).noneMatch(row -> row.contains("secret") || row.contains("shared"));

        assertRejected(() -> inboxes().saveFilter(AMR_LI, "x", "tax", ALL, sort), "task.filter-group");
        assertRejected(() -> inboxes().saveFilter(AMR_LI, " ", "", ALL, sort), "task.filter-name");
        assertRejected(
                () -> inboxes().saveFilter(AMR_LI, "x", "", ALL.withSearch(CITIZEN), sort), "task.filter-search");
        assertRejected(() -> inboxes().saveFilter(FOUNDER, "x", "", ALL, sort), "task.inbox-staff");
        assertRejected(() -> inboxes().deleteFilter(AMR_WANG, shared.id()), "task.filter-owner");
        assertRejected(
                () -> inboxes()
                        .deleteFilter(
                                CHIEF, inboxes().savedFilters(AMR_LI).getFirst().id()),
                "not-found");
        inboxes().deleteFilter(CHIEF, shared.id());
        assertThat(inboxes().savedFilters(AMR_LI)).map(SavedFilter::name).containsExactly("secret");
    }

    @Test
    void tasksAndOptionsAreThereAfterARestart() {
        submit("19", "before", Map.of("citizen", "110101199001010015"));
        inboxes().setAutoAdvance(AMR_LI, true);
        inboxes().setAutoAdvance(AMR_LI, true);
        inboxes().setAutoAdvance(AMR_WANG, true);
        inboxes().setAutoAdvance(AMR_WANG, false);
        fixture.restart();

        assertThat(titles(AMR_LI, ALL.withSearch("110101199001010015"))).containsExactly("before");
        assertThat(inboxes().isAutoAdvance(AMR_LI)).isTrue();
        assertThat(inboxes().isAutoAdvance(AMR_WANG)).isFalse();
    }
}
