package org.chancery.demo.office;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.AfterNavigationEvent;
import com.vaadin.flow.shared.Registration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;

/**
 * Leads through one business registration. The next step follows from the state of the case, whose number is kept in a
 * cookie, because each change of user starts a new session.
 */
class DemoTourBanner extends Section {

    private static final String FOUNDER = "founder";
    private static final String REGISTRAR = "registrar";
    private static final String FORM = "apply/form/est";
    private static final String CONFIRMATION = "applied/";
    private static final String ISSUE_STEP = "issueLicence";

    private enum Stage {
        APPLY(1),
        CHECK(2),
        CORRECT(2),
        DECIDE(2),
        COLLECT(3),
        VERIFY(4);

        private final int number;

        Stage(int number) {
            this.number = number;
        }
    }

    /** @param url where the user does it */
    private record Step(Stage stage, String user, String url) {}

    private final transient Engine engine;
    private String caseNumber;
    private String url = "";
    private transient Object shown;
    private Anchor link;

    DemoTourBanner(Engine engine, UiChangeBroadcaster live, String caseNumber) {
        this.engine = engine;
        this.caseNumber = caseNumber;
        addClassName("tour");
        getElement().setAttribute("aria-label", getTranslation("tour.label"));
        addAttachListener(attached -> {
            Registration listener = attached.getUI().addAfterNavigationListener(this::onNavigation);
            addDetachListener(detached -> listener.remove());
        });
        live.subscribe(this, this::refresh);
    }

    private void onNavigation(AfterNavigationEvent event) {
        if (!isVisible()) {
            return;
        }
        boolean firstPage = url.isEmpty();
        url = event.getLocation().getPathWithQueryParameters();
        if (url.startsWith(CONFIRMATION + "EST-")) {
            caseNumber = event.getLocation().getSegments().getLast();
            setCookie(caseNumber, "");
        }
        refresh();
        if (firstPage
                && link != null
                && Set.of("cases", "inbox").contains(event.getLocation().getPath())) { // the user has just signed in
            link.getElement().executeJs("setTimeout(() => this.click())");
        }
    }

    private void refresh() {
        Step step = nextStep();
        boolean signedIn = CurrentUser.get().getUsername().equals(step.user());
        boolean arrived = signedIn && url.startsWith(step.url());
        Object state = List.of(step, arrived);
        if (state.equals(shown)) {
            return;
        }
        shown = state;
        Stage stage = arrived && step.stage() == Stage.COLLECT ? Stage.VERIFY : step.stage();
        removeAll();
        add(new Paragraph(
                Widgets.span("tour-step", getTranslation("tour.step", stage.number)),
                new Span(" " + getTranslation("tour." + stage))));
        link = null;
        if (!signedIn) {
            add(DemoPersonaForm.single(step.user(), getTranslation("tour.as." + step.user())));
        } else if (!arrived) {
            link = Widgets.styled(new Anchor(step.url(), getTranslation("tour.go")), "action", "primary");
            add(link);
        }
        add(new ActionButton("end-tour", getTranslation("tour.end"), this::end).plain());
    }

    private Step nextStep() {
        CaseService.View view;
        try {
            view = engine.cases().view(DemoAccounts.user(FOUNDER).actor(), caseNumber);
        } catch (EngineException.NotFound noCaseYet) {
            return new Step(Stage.APPLY, FOUNDER, FORM);
        }
        boolean decided = view.summary().ended().isPresent() || view.passed().contains(ISSUE_STEP);
        return findTask(Stage.CORRECT, FOUNDER)
                .or(() -> findTask(Stage.DECIDE, REGISTRAR))
                .orElse(
                        decided
                                ? new Step(Stage.COLLECT, FOUNDER, "case/" + caseNumber)
                                : new Step(Stage.CHECK, CurrentUser.get().getUsername(), ""));
    }

    private Optional<Step> findTask(Stage stage, String user) {
        return engine.tasks().inbox(DemoAccounts.user(user).actor(), caseNumber).stream()
                .findFirst()
                .map(task -> new Step(stage, user, "inbox?task=" + task.id()));
    }

    private void end() {
        setCookie("", "; max-age=0");
        setVisible(false);
    }

    private static void setCookie(String value, String attributes) {
        UI.getCurrent()
                .getPage()
                .executeJs(
                        "document.cookie = $0",
                        DemoAccounts.TOUR_COOKIE + "=" + value + "; path=/; samesite=lax" + attributes);
    }
}
