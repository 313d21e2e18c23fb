package org.chancery.features.city.console.households;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import java.util.List;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.privacy.ErasureDecisionPanel;
import org.chancery.console.privacy.ErasureFormatter;
import org.chancery.console.privacy.ErasureLinks;
import org.chancery.console.privacy.ErasureSource;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.api.HouseholdService;
import org.chancery.features.city.twin.DigitalTwin;

/** Adds the households behind a device to the erasures page. */
public record HouseholdErasureSource(
        CityServices services, DigitalTwin twin, DateTimeFormats time, ErrorMessages errors, ErasureFormatter formatter)
        implements ErasureSource<SubjectErasure> {

    @Override
    public Search search() {
        return new Search("device", "households.device", "households.go", "households.case-or-device");
    }

    @Override
    public Component subjectsPanel(String device) {
        return new HouseholdErasurePanel(services, twin, time, errors, formatter, device);
    }

    @Override
    public List<SubjectErasure> list() {
        return services.households().erasures(CurrentUser.actor());
    }

    @Override
    public Optional<SubjectErasure> find(String id) {
        return services.households().findErasure(CurrentUser.actor(), id);
    }

    @Override
    public Component subjectLink(SubjectErasure erasure) {
        String text = UI.getCurrent()
                .getTranslation(
                        "households.at",
                        erasure.target().scope(),
                        erasure.target().item());
        return ErasureLinks.link(text, "device", erasure.target().scope());
    }

    @Override
    public ErasureDecisionPanel decisionPanel(SubjectErasure erasure) {
        return new DecisionPanel(services.households(), errors, formatter, erasure);
    }

    private static final class DecisionPanel extends ErasureDecisionPanel {

        DecisionPanel(
                HouseholdService households, ErrorMessages errors, ErasureFormatter formatter, SubjectErasure erasure) {
            super(errors, erasure);
            Actor actor = CurrentUser.actor();
            add(new H2(getTranslation("households.erasure.at", erasure.target().scope())), feedback);
            households.tenancies(actor, erasure.target().scope()).stream()
                    .filter(tenancy -> String.valueOf(tenancy.number())
                            .equals(erasure.target().item()))
                    .forEach(tenancy ->
                            add(new Paragraph(HouseholdErasurePanel.describe(tenancy, formatter, getLocale()))));
            add(formatter.details(erasure, "receipts/erasures/households/", getLocale()));
            if (erasure.state() == State.REQUESTED) {
                add(decisionControls(
                        getTranslation("households.final.text"),
                        () -> households.confirmErasure(actor, erasure.id()),
                        () -> households.declineErasure(actor, erasure.id())));
            }
        }
    }
}
