package org.chancery.console.erasures;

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
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Erasures;
import org.chancery.engine.Erasures.Course;
import org.chancery.engine.Erasures.State;
import org.chancery.engine.Households;
import org.chancery.engine.Shards;
import org.chancery.twin.Twin;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Lets data officers request erasures and decide on others' requests. The URL selects a case's data subjects, a
 * device's households or one erasure.
 */
@Route("erasures")
@RolesAllowed("DATA_OFFICER")
public class ErasuresView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;

    private static final Comparator<Course> WAITING_THEN_NEWEST = Comparator.comparing(
                    (Course erasure) -> erasure.state() != State.REQUESTED)
            .thenComparing(Course::requestedAt, Comparator.reverseOrder());

    private final transient Engine engine;
    private final transient Optional<Twin> twin;
    private final transient Refusals refusals;
    private final transient OfficeTime time;
    private final transient ErasureWords words;
    private final Div chosen = new Div();
    private final Div list = new Div();
    private final TextField number = new TextField(t("case.number"));
    private final TextField device = new TextField(t("households.device"));
    private String looked = "";

    public ErasuresView(
            Engine engine,
            ObjectProvider<Twin> twins,
            Shards shards,
            Refusals refusals,
            OfficeTime time,
            ErasureWords words,
            LiveChanges live) {
        super("erasures.title");
        this.engine = engine;
        this.twin = Optional.ofNullable(twins.getIfAvailable());
        this.refusals = refusals;
        this.time = time;
        this.words = words;
        addClassNames("wide", "erasures");
        Paragraph lead = new Paragraph(t("erasures.lead"));
        lead.addClassName("lead");
        add(new H1(t("erasures.title")), lead, search(number, t("erasures.persons.go"), "case"));
        twin.ifPresent(city -> add(search(device, t("households.go"), "device")));
        add(chosen, new H2(t("erasures.all")), new ShardsLeftOut(shards, live), list);
        live.refresh(this, this::show);
    }

    private static Div search(TextField field, String label, String what) {
        field.addKeyPressListener(Key.ENTER, pressed -> look(what, field.getValue()));
        NativeButton go = new NativeButton(label, click -> look(what, field.getValue()));
        go.addClassName("action");
        Div bar = new Div(field, go);
        bar.addClassName("search-bar");
        return bar;
    }

    static void look(String what, String value) {
        UI.getCurrent().navigate(ErasuresView.class, QueryParameters.simple(Map.of(what, value.strip())));
    }

    static RouterLink link(String text, String what, String value) {
        RouterLink link = new RouterLink(text, ErasuresView.class);
        link.setQueryParameters(QueryParameters.simple(Map.of(what, value)));
        return link;
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters parameters = event.getLocation().getQueryParameters();
        looked = parameters.getSingleParameter("id").orElse("");
        number.setValue(parameters.getSingleParameter("case").orElse(""));
        device.setValue(parameters.getSingleParameter("device").orElse(""));
        chosen.removeAll();
        try {
            if (!number.getValue().isBlank()) {
                chosen.add(new PersonsPanel(engine, refusals, words, number.getValue()));
            } else if (!device.getValue().isBlank() && twin.isPresent()) {
                chosen.add(new HouseholdsPanel(
                        engine.controlRoom(), twin.get(), time, refusals, words, device.getValue()));
            }
        } catch (EngineException refusal) {
            chosen.add(refusals.notice(refusal, getLocale()));
        }
        show();
    }

    private Households households() {
        return engine.controlRoom().households();
    }

    private void show() {
        list.removeAll();
        List<Course> all = new ArrayList<>(engine.erasures().list(SignedIn.actor()));
        twin.ifPresent(city -> all.addAll(households().erasures(SignedIn.actor())));
        all.sort(WAITING_THEN_NEWEST);
        all.stream()
                .filter(one -> one.id().equals(looked))
                .findFirst()
                .or(() -> twin.flatMap(city -> households().erasure(SignedIn.actor(), looked)))
                .ifPresent(this::decide);
        if (all.isEmpty()) {
            Div empty = new Div(new Paragraph(t("erasures.none")));
            empty.addClassName("empty");
            list.add(empty);
            return;
        }
        Rows rows = new Rows(
                t("erasures.all"),
                List.of(
                        t(twin.isPresent() ? "households.case-or-device" : "case.number"),
                        t("erasure.requested"),
                        t("erasure.ground"),
                        t("erasure.state"),
                        t("erasure.open")));
        for (Course one : all) {
            rows.row(
                    about(one),
                    text(words.minute(one.requestedAt(), getLocale())),
                    text(t("erasure.ground." + one.ground())),
                    text(words.state(one, getLocale())),
                    link(t("erasure.look"), "id", one.id()));
        }
        list.add(rows);
    }

    private Component about(Course erasure) {
        return switch (erasure) {
            case Erasures.Erasure one -> new Anchor("case/" + one.caseNumber(), one.caseNumber());
            case Households.Erasure one ->
                link(t("households.at", one.device(), one.tenancy()), "device", one.device());
        };
    }

    private void decide(Course erasure) {
        boolean same =
                chosen.getChildren().anyMatch(shown -> shown instanceof DecisionPanel panel && panel.shows(erasure));
        if (!same) {
            chosen.removeAll();
            chosen.add(
                    switch (erasure) {
                        case Erasures.Erasure one -> new DecisionPanel(engine.erasures(), refusals, words, one);
                        case Households.Erasure one -> new DecisionPanel(households(), refusals, words, one);
                    });
        }
    }
}
