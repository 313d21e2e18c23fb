package org.chancery.console.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.router.QueryParameters;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Whose;
import org.junit.jupiter.api.Test;

class InboxAddressTest {

    private static final Filter FILTER = new Filter(
            Whose.MINE,
            Optional.of(Urgency.AT_RISK),
            "est",
            "register",
            "6501",
            List.of(
                    new Condition("capital", Condition.Test.AT_LEAST, "5"),
                    new Condition("kind", Condition.Test.IS, "a&b=c")),
            "天山 100%");

    private static InboxAddress read(String query) {
        return InboxAddress.of(QueryParameters.fromString(query));
    }

    @Test
    void allOfItSurvivesBeingCopied() {
        InboxAddress address = new InboxAddress(
                FILTER, new Sort(Sort.By.COLUMN, "capital", true), 3, new Selection(true, Set.of("a", "b")), "c");

        assertThat(read(address.query().getQueryString())).isEqualTo(address);
        assertThat(InboxAddress.PLAIN.query().getQueryString()).isEmpty();
    }

    @Test
    void whatCannotBeReadIsLeftOut() {
        assertThat(read("show=x&when=&sort=y&page=-99999999999&like.a=b&is.a=&ids=,"))
                .isEqualTo(InboxAddress.PLAIN);
    }

    @Test
    void aSelectionOutlastsPagesAndOrdersButNoOtherFilter() {
        InboxAddress selected = InboxAddress.PLAIN.selecting(Selection.ALL.with("a", false));

        assertThat(selected.on(2).selection().countAmong(Set.of("a", "b", "c"))).isEqualTo(2);
        assertThat(selected.listing(selected.filter(), new Sort(Sort.By.TITLE, "", false))
                        .selection())
                .isEqualTo(selected.selection());
        assertThat(selected.listing(FILTER).selection()).isEqualTo(Selection.NONE);
    }
}
