package org.chancery.console.apply;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEvent;
import com.vaadin.flow.router.HasUrlParameter;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.RolesAllowed;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.cases.CaseView;
import org.chancery.console.cases.NextActionPanel;
import org.chancery.console.documents.DocumentPanelFactory;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.transparency.PublicCaseService;

/** Confirms an application with its case number, next steps and due dates. The URL can be bookmarked. */
@Route("applied")
@RolesAllowed({"APPLICANT", "CLERK"})
public class ApplicationConfirmationView extends AbstractConsoleView implements HasUrlParameter<String> {

    private final transient Engine engine;
    private final transient MessageBundles messages;
    private final transient ModelTextCache texts;
    private final transient DateTimeFormats time;
    private final transient DisplayNameResolver people;
    private final transient DocumentPanelFactory documentPanels;

    public ApplicationConfirmationView(
            Engine engine,
            MessageBundles messages,
            ModelTextCache texts,
            DateTimeFormats time,
            DisplayNameResolver people,
            DocumentPanelFactory documentPanels) {
        super("applied.title");
        this.engine = engine;
        this.messages = messages;
        this.texts = texts;
        this.time = time;
        this.people = people;
        this.documentPanels = documentPanels;
    }

    /** Uses only what the tracking code discloses, because a counter clerk may not see the case. An agent gets no code, since it would outlast their mandate. */
    @Override
    public void setParameter(BeforeEvent event, String number) {
        PublicCaseService tracking = engine.service(PublicCaseService.class);
        Actor user = CurrentUser.actor();
        Optional<String> code = tracking.findTrackingCode(user, number);
        CaseService.Summary summary = code.map(known -> tracking.track(number, known))
                .or(() -> engine.cases()
                        .findPrincipal(user, number)
                        .map(any -> engine.cases().summary(user, number)))
                .orElseThrow(() -> new EngineException.NotFound("case", number));
        boolean atCounter = code.isPresent()
                && engine.cases()
                        .findCounterFiling(user, number)
                        .filter(filing -> filing.clerk().equals(user.personId()))
                        .isPresent();
        removeAll();
        Div panel = Widgets.box(
                "confirmation",
                new H1(t("applied.title")),
                new Paragraph(t(atCounter ? "counter.number" : "applied.number")),
                Widgets.span("case-number", number));
        code.ifPresent(known -> panel.add(new Paragraph(t("track.code")), Widgets.span("tracking-code", known)));
        panel.getElement().setAttribute("role", "status");
        add(panel);
        if (atCounter) {
            CounterFilingPanel names = new CounterFilingPanel(engine.cases(), people);
            names.show(summary, true);
            add(names, new Paragraph(t("counter.hand-over")));
            if (tracking.waitsForApplicant(number, code.orElseThrow())) {
                add(paragraph("inset", t("counter.action-needed")));
            }
        } else {
            NextActionPanel actions = new NextActionPanel(messages, texts, time);
            add(actions, documentPanels.missingDocumentsPanel(number));
            actions.show(engine.cases().nextActions(user, number));
        }
        if (summary.ended().isPresent() && !atCounter) {
            add(paragraph("lead", t("applied.ended")));
            add(Widgets.styled(new RouterLink(t("applied.outcome"), CaseView.class, number), "action", "primary"));
            return;
        }
        add(new H2(t(atCounter ? "counter.tell" : "applied.next")));
        summary.promised()
                .ifPresent(promised -> add(paragraph("lead", t("applied.by", time.longDate(promised, getLocale())))));
        Map<String, String> serviceTexts = engine.models().services().stream()
                .filter(service -> service.key().equals(summary.service()))
                .findFirst()
                .map(service -> texts.get(service.definitionId(), getLocale()))
                .orElse(Map.of());
        add(nextSteps(serviceTexts));
        summary.statutory()
                .filter(limit -> !summary.promised().equals(Optional.of(limit)))
                .ifPresent(limit -> add(paragraph("hint", t("applied.statutory", time.longDate(limit, getLocale())))));
        add(new Paragraph(t("applied.action-needed")));
        code.ifPresent(any -> add(new Paragraph(PortalPaths.link(PortalPaths.TRACK, t("applied.track")))));
        if (atCounter) {
            add(Widgets.styled(new RouterLink(t("counter.next"), CounterView.class), "action", "primary"));
        } else {
            add(new Paragraph(new Anchor("notifications", t("notices.elsewhere"))));
            add(Widgets.styled(new RouterLink(t("applied.follow"), CaseView.class, number), "action", "primary"));
        }
    }

    /** Lists the service's texts {@code next.1}, {@code next.2} …, or the default steps if it has none. */
    private OrderedList nextSteps(Map<String, String> serviceTexts) {
        OrderedList list = new OrderedList();
        for (int step = 1; serviceTexts.containsKey("next." + step); step++) {
            list.add(new ListItem(serviceTexts.get("next." + step)));
        }
        if (list.getComponentCount() == 0) {
            list.add(new ListItem(t("applied.next.decide")), new ListItem(t("applied.next.result")));
        }
        return list;
    }

    private static Paragraph paragraph(String style, String text) {
        return Widgets.styled(new Paragraph(text), style);
    }
}
