package org.chancery.console.apply;

import com.vaadin.flow.component.html.Paragraph;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.engine.api.cases.CaseService;

/** Names the clerk and the applicant of a case that was submitted at the counter. */
class CounterFilingPanel extends Paragraph implements ConsoleModule.CasePanel {

    private final transient CaseService cases;
    private final transient DisplayNameResolver people;

    CounterFilingPanel(CaseService cases, DisplayNameResolver people) {
        this.cases = cases;
        this.people = people;
        addClassName("counter-filing");
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.ACTIONS;
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        Optional<String> text = cases.findCounterFiling(CurrentUser.actor(), summary.number())
                .map(filing -> getTranslation(
                        people.isStaff(filing.clerk()) ? "counter.filed" : "mandates.filed",
                        name(filing.clerk()),
                        name(filing.applicant())));
        setVisible(text.isPresent());
        text.filter(changed -> !changed.equals(getText())).ifPresent(this::setText);
    }

    private String name(String personId) {
        return people.name(personId, getLocale()).orElseGet(() -> getTranslation(people.placeholderKey(personId)));
    }
}
