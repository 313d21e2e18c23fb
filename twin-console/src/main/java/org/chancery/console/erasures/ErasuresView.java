package org.chancery.console.erasures;

import org.chancery.console.shell.Widgets;
import org.chancery.console.shell.ActionButton;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Key;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.RolesAllowed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.engine.CityServices;
import org.chancery.engine.Engine;
import org.chancery.engine.ErasureService;
import org.chancery.engine.ErasureService.Progress;
import org.chancery.engine.ErasureService.State;
import org.chancery.engine.HouseholdService;
import org.chancery.engine.ShardRegistry;
import org.chancery.twin.DigitalTwin;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Lets data officers request erasures and decide on others' requests. The URL selects a case's data subjects, a
 * device's households or one erasure.
 */
@Route("erasures")
@RolesAllowed("DATA_OFFICER")
public class ErasuresView extends AbstractConsoleView implements BeforeEnterObserver {

    private static final Comparator<Progress> WAITING_THEN_NEWEST = Comparator.comparing(
                    (Progress erasure) -> erasure.state() != State.REQUESTED)
            .thenComparing(Progress::requestedAt, Comparator.reverseOrder());

    private final transient Engine engine;
    private final transient Optional<DigitalTwin> twin;
    private final transient ErrorMessages errors;
    private final transient DateTimeFormats time;
    private final transient ErasureFormatter formatter;
    private final Div detail = new Div();
    private final Div list = new Div();
    private final TextField number = new TextField(t("case.number"));
    private final TextField device = new TextField(t("households.device"));
    private String selectedId = "";

    public ErasuresView(
            Engine engine,
            ObjectProvider<DigitalTwin> twins,
            ShardRegistry shards,
            ErrorMessages errors,
            DateTimeFormats time,
            ErasureFormatter formatter,
            UiChangeBroadcaster live) {
        super("erasures.title");
        this.engine = engine;
        this.twin = Optional.ofNullable(twins.getIfAvailable());
        this.errors = errors;
        this.time = time;
        this.formatter = formatter;
        addClassNames("wide", "erasures");
        Paragraph lead = Widgets.lead(t("erasures.lead"));
        add(new H1(t("erasures.title")), lead, searchBar(number, t("erasures.persons.go"), "case"));
        twin.ifPresent(city -> add(searchBar(device, t("households.go"), "device")));
        add(detail, new H2(t("erasures.all")), new UnavailableShardsBanner(shards, live), list);
        live.subscribe(this, this::refresh);
    }

    private static Div searchBar(TextField field, String label, String parameter) {
        field.addKeyPressListener(Key.ENTER, pressed -> navigate(parameter, field.getValue()));
        NativeButton go = new ActionButton(label, () -> navigate(parameter, field.getValue()));
        return Widgets.box("search-bar", field, go);
    }

    static void navigate(String parameter, String value) {
        UI.getCurrent().navigate(ErasuresView.class, QueryParameters.simple(Map.of(parameter, value.strip())));
    }

    static RouterLink link(String text, String parameter, String value) {
        RouterLink link = new RouterLink(text, ErasuresView.class);
        link.setQueryParameters(QueryParameters.simple(Map.of(parameter, value)));
        return link;
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters parameters = event.getLocation().getQueryParameters();
        selectedId = parameters.getSingleParameter("id").orElse("");
        number.setValue(parameters.getSingleParameter("case").orElse(""));
        device.setValue(parameters.getSingleParameter("device").orElse(""));
        errors.reportIn(detail, () -> {
            if (!number.getValue().isBlank()) {
                detail.add(new DataSubjectsPanel(engine, errors, formatter, number.getValue()));
            } else if (!device.getValue().isBlank() && twin.isPresent()) {
                detail.add(new HouseholdErasurePanel(
                        CityServices.of(engine), twin.get(), time, errors, formatter, device.getValue()));
            }
        });
        refresh();
    }

    private HouseholdService households() {
        return engine.service(HouseholdService.class);
    }

    private void refresh() {
        list.removeAll();
        List<Progress> all = new ArrayList<>(engine.erasures().list(CurrentUser.actor()));
        twin.ifPresent(city -> all.addAll(households().erasures(CurrentUser.actor())));
        all.sort(WAITING_THEN_NEWEST);
        all.stream()
                .filter(one -> one.id().equals(selectedId))
                .findFirst()
                .or(() -> twin.flatMap(city -> households().findErasure(CurrentUser.actor(), selectedId)))
                .ifPresent(this::showDecision);
        if (all.isEmpty()) {
            list.add(Widgets.emptyState(t("erasures.none")));
            return;
        }
        DataTable rows = new DataTable(
                t("erasures.all"),
                List.of(
                        t(twin.isPresent() ? "households.case-or-device" : "case.number"),
                        t("erasure.requested"),
                        t("erasure.ground"),
                        t("erasure.state"),
                        t("erasure.open")));
        for (Progress one : all) {
            rows.addRow(
                    subjectLink(one),
                    text(formatter.formatTime(one.requestedAt(), getLocale())),
                    text(t("erasure.ground." + one.legalBasis())),
                    text(formatter.state(one, getLocale())),
                    link(t("erasure.look"), "id", one.id()));
        }
        list.add(rows);
    }

    private Component subjectLink(Progress erasure) {
        return switch (erasure) {
            case ErasureService.Erasure one -> new Anchor("case/" + one.caseNumber(), one.caseNumber());
            case HouseholdService.Erasure one ->
                link(t("households.at", one.device(), one.tenancy()), "device", one.device());
        };
    }

    private void showDecision(Progress erasure) {
        boolean same = detail.getChildren()
                .anyMatch(shown -> shown instanceof ErasureDecisionPanel panel && panel.isUpToDate(erasure));
        if (!same) {
            detail.removeAll();
            detail.add(
                    switch (erasure) {
                        case ErasureService.Erasure one ->
                            new ErasureDecisionPanel(engine.erasures(), errors, formatter, one);
                        case HouseholdService.Erasure one ->
                            new ErasureDecisionPanel(households(), errors, formatter, one);
                    });
        }
    }
}
