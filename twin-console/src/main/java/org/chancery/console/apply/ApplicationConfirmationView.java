package org.chancery.console.apply;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEvent;
import com.vaadin.flow.router.HasUrlParameter;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.RolesAllowed;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.cases.CaseView;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.CaseService;
import org.chancery.engine.Engine;
import org.chancery.engine.PublicCaseService;

/** Confirms an application with its case number, next steps and due dates. The URL can be bookmarked. */
@Route("applied")
@RolesAllowed("APPLICANT")
public class ApplicationConfirmationView extends AbstractConsoleView implements HasUrlParameter<String> {

    private final transient Engine engine;
    private final transient ModelTextCache texts;
    private final transient DateTimeFormats time;

    public ApplicationConfirmationView(Engine engine, ModelTextCache texts, DateTimeFormats time) {
        super("applied.title");
        this.engine = engine;
        this.texts = texts;
        this.time = time;
    }

    @Override
    public void setParameter(BeforeEvent event, String number) {
        CaseService.View view = engine.cases().view(CurrentUser.actor(), number);
        CaseService.Summary summary = view.summary();
        removeAll();
        Paragraph caption = new Paragraph(t("applied.number"));
        Span value = Widgets.styled(new Span(number), "case-number");
        Div panel = Widgets.box("confirmation", new H1(t("applied.title")), caption, value);
        engine.service(PublicCaseService.class)
                .findTrackingCode(CurrentUser.actor(), number)
                .ifPresent(code -> panel.add(new Paragraph(t("track.code")), Widgets.span("tracking-code", code)));
        panel.getElement().setAttribute("role", "status");
        add(panel, new H2(t("applied.next")));
        summary.promised()
                .ifPresent(promised -> add(paragraph("lead", t("applied.by", time.longDate(promised, getLocale())))));
        add(nextSteps(view.definitionId()));
        summary.statutory()
                .ifPresent(limit -> add(paragraph("hint", t("applied.statutory", time.longDate(limit, getLocale())))));
        add(
                new Paragraph(t("applied.action-needed")),
                new Paragraph(PortalPaths.link(PortalPaths.TRACK, t("applied.track"))),
                new Paragraph(new Anchor("notifications", t("notices.elsewhere"))));
        RouterLink follow = new RouterLink(t("applied.follow"), CaseView.class, number);
        follow.addClassNames("action", "primary");
        add(follow);
    }

    /** Lists the service's texts {@code next.1}, {@code next.2} …, or the default steps if it has none. */
    private OrderedList nextSteps(String definitionId) {
        var serviceTexts = texts.get(definitionId, getLocale());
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
