package org.chancery.console.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.router.QueryParameters;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.task.InboxService.Condition;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.Scope;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.api.task.InboxService.Urgency;
import org.junit.jupiter.api.Test;

class InboxLocationTest {

    private static final Filter FILTER = new Filter(
            Scope.MINE,
            Optional.of(Urgency.AT_RISK),
            "est",
            "register",
            "6501",
            List.of(
                    new Condition("capital", Condition.Operator.AT_LEAST, "5"),
                    new Condition("kind", Condition.Operator.IS, "a&b=c")),
            "天山 100%");

    private static InboxLocation read(String query) {
        return InboxLocation.of(QueryParameters.fromString(query));
    }

    @Test
    void allOfItSurvivesBeingCopied() {
        InboxLocation address = new InboxLocation(
                FILTER, new Sort(Sort.By.COLUMN, "capital", true), 3, new TaskSelection(true, Set.of("a", "b")), "c");

        assertThat(read(address.toQueryParameters().getQueryString())).isEqualTo(address);
        assertThat(InboxLocation.DEFAULT.toQueryParameters().getQueryString()).isEmpty();
    }

    @Test
    void invalidParametersAreIgnored() {
        assertThat(read("show=x&when=&sort=y&page=-99999999999&like.a=b&is.a=&ids=,"))
                .isEqualTo(InboxLocation.DEFAULT);
    }

    @Test
    void selectionOutlastsPagesAndOrdersButNoOtherFilter() {
        InboxLocation selected = InboxLocation.DEFAULT.withSelection(TaskSelection.ALL.with("a", false));

        assertThat(selected.withPage(2).selection().countAmong(Set.of("a", "b", "c")))
                .isEqualTo(2);
        assertThat(selected.withFilter(selected.filter(), new Sort(Sort.By.TITLE, "", false))
                        .selection())
                .isEqualTo(selected.selection());
        assertThat(selected.withFilter(FILTER).selection()).isEqualTo(TaskSelection.NONE);
    }
}
