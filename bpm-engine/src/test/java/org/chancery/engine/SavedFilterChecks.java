package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.ListedPermits.CHIEF;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Saved;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Whose;
import org.chancery.engine.casefile.Sql;
import org.junit.jupiter.api.Test;

/** Tests a clerk's saved filters and preferences. */
abstract class SavedFilterChecks extends InboxChecks {

    SavedFilterChecks(InboxOffice office) {
        super(office);
    }

    @Test
    void aFilterIsSavedSealedAndSharedWithOnesOwnGroupOnly() {
        Filter filter = ALL.listing(Whose.MINE, Optional.of(Urgency.OVERDUE))
                .about("permit", "check", List.of(new Condition("capital", Condition.Test.AT_LEAST, "5")));
        Sort sort = new Sort(Sort.By.COLUMN, "capital", true);
        inboxes().save(AMR_LI, "secret", "", ALL, Sort.URGENCY);
        inboxes().save(AMR_LI, "shared", "amr", ALL, Sort.URGENCY);
        inboxes().save(AMR_LI, " shared ", "amr", filter, sort);

        assertThat(inboxes().saved(AMR_LI)).map(Saved::name).containsExactly("secret", "shared");
        Saved shared = inboxes().saved(AMR_WANG).getFirst();
        assertThat(inboxes().saved(AMR_WANG))
                .containsExactly(new Saved(shared.id(), "shared", "amr", false, filter, sort));
        assertThat(inboxes().saved(TAX_ZHAO)).isEmpty();
        List<String> rows = transactions()
                .run(connection -> Sql.ask(
                        connection,
                        "select SEALED_ from CH_FILTER",
                        row -> new String(row.getBytes(1), StandardCharsets.ISO_8859_1)));
        assertThat(rows).hasSize(2).noneMatch(row -> row.contains("secret") || row.contains("shared"));

        refused(() -> inboxes().save(AMR_LI, "x", "tax", ALL, sort), "task.filter-group");
        refused(() -> inboxes().save(AMR_LI, " ", "", ALL, sort), "task.filter-name");
        refused(() -> inboxes().save(AMR_LI, "x", "", ALL.searching(CITIZEN), sort), "task.filter-search");
        refused(() -> inboxes().save(FOUNDER, "x", "", ALL, sort), "task.inbox-staff");
        refused(() -> inboxes().discard(AMR_WANG, shared.id()), "task.filter-owner");
        refused(
                () -> inboxes()
                        .discard(CHIEF, inboxes().saved(AMR_LI).getFirst().id()),
                "not-found");
        inboxes().discard(CHIEF, shared.id());
        assertThat(inboxes().saved(AMR_LI)).map(Saved::name).containsExactly("secret");
    }

    @Test
    void tasksAndOptionsAreThereAfterARestart() {
        file("19", "before", Map.of("citizen", "110101199001010015"));
        inboxes().openNext(AMR_LI, true);
        inboxes().openNext(AMR_LI, true);
        inboxes().openNext(AMR_WANG, true);
        inboxes().openNext(AMR_WANG, false);
        office.restart();

        assertThat(titles(AMR_LI, ALL.searching("110101199001010015"))).containsExactly("before");
        assertThat(inboxes().opensNext(AMR_LI)).isTrue();
        assertThat(inboxes().opensNext(AMR_WANG)).isFalse();
    }
}
