package org.chancery.console.cases;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.AppealService;
import org.chancery.engine.api.cases.AppealService.Appeal;
import org.chancery.engine.api.cases.AppealService.Overview;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.node.Engine;

/** Offers to appeal or to apply again after a refusal or withdrawal, and links the cases that an appeal connects. */
public class AppealPanel extends Div implements ConsoleModule.CasePanel {

    private static final int MAX_GROUNDS = 2000;

    private final transient AppealService appeals;
    private final transient ModelTextCache texts;
    private final transient DateTimeFormats time;
    private final transient ErrorMessages errors;
    private transient Optional<Overview> shown = Optional.empty();

    public AppealPanel(Engine engine, ModelTextCache texts, DateTimeFormats time, ErrorMessages errors) {
        this.appeals = engine.service(AppealService.class);
        this.texts = texts;
        this.time = time;
        this.errors = errors;
        addClassName("appeal");
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.ACTIONS;
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        Optional<Overview> now =
                current ? Optional.of(appeals.overview(CurrentUser.actor(), summary.number())) : Optional.empty();
        if (now.equals(shown)) {
            return;
        }
        shown = now;
        removeAll();
        now.ifPresent(overview -> {
            overview.origin().ifPresent(appeal -> add(origin(appeal, summary.number(), overview.ownCase())));
            overview.against().ifPresent(appeal -> add(result(appeal, overview.ownCase())));
            if (overview.canApplyAgain() || overview.appealBy().isPresent()) {
                add(options(summary, overview));
            }
        });
    }

    /** Shows beside a task only the appeal that its case is, or follows. */
    public AppealPanel showOrigin(String number) {
        Overview overview = appeals.overview(CurrentUser.actor(), number);
        overview.origin().ifPresent(appeal -> add(origin(appeal, number, overview.ownCase())));
        return this;
    }

    private Section origin(Appeal appeal, String number, boolean own) {
        if (!appeal.number().equals(number)) {
            return section(
                    "appeal-origin",
                    getTranslation("appeal.follows"),
                    new Paragraph(getTranslation("appeal.follows.text", appeal.original())),
                    link("appeal.open", appeal.number()));
        }
        Section section =
                section("appeal-origin", getTranslation("appeal.against"), link("appeal.original", appeal.original()));
        if (own) {
            appeal.newCase().ifPresent(newCase -> section.add(link("appeal.new-case", newCase)));
            if (appeal.awaitsApplication()) {
                section.add(applyAgain(appeal.service(), appeal.original()));
            }
        }
        return section;
    }

    private Section result(Appeal appeal, boolean own) {
        String state = switch (appeal.status()) {
            case OPEN, SUPPLEMENT_ASKED -> "pending";
            case GRANTED -> "upheld";
            case REFUSED -> "dismissed";
            case WITHDRAWN, TERMINATED -> "abandoned";
            case GRANTED_IN_PART, COMPLETED -> "decided";
        };
        Section section = section("appeal-result", getTranslation("appeal." + state));
        section.getElement().setAttribute("data-state", state).setAttribute("role", "status");
        if (own) {
            Map<String, String> pack = texts.get(appeal.definitionId(), getLocale());
            Optional.ofNullable(pack.get(appeal.status() == Status.REFUSED ? "appeal" : "status." + appeal.status()))
                    .ifPresent(text -> section.add(new Paragraph(text)));
            section.add(link("appeal.open", appeal.number()));
            appeal.newCase().ifPresent(newCase -> section.add(link("appeal.new-case", newCase)));
        }
        return section;
    }

    private Section options(CaseService.Summary summary, Overview overview) {
        Section section = section("appeal-options", getTranslation("appeal.options"));
        overview.appealBy().ifPresent(end -> {
            SimpleForm form = new SimpleForm(errors);
            LabelledField grounds = form.addField(
                    AppealService.GROUNDS,
                    LabelledField.textArea(
                                    "appeal-grounds",
                                    getTranslation("appeal.grounds"),
                                    getTranslation("appeal.grounds.hint"))
                            .with("maxlength", String.valueOf(MAX_GROUNDS)));
            form.onSubmit(getTranslation("appeal.send"), () -> {
                appeals.lodge(CurrentUser.actor(), summary.number(), grounds.value());
                show(summary, true);
            });
            NativeDetails details = new NativeDetails(getTranslation("appeal.start"), form);
            details.getSummary().addClassNames("action", "primary");
            section.add(new Paragraph(getTranslation("appeal.by", time.longDate(end, getLocale()))), details);
        });
        if (overview.canApplyAgain()) {
            section.add(applyAgain(summary.service(), summary.number()));
        }
        return section;
    }

    private Paragraph applyAgain(String service, String number) {
        String url = "apply/form/" + service + "?again=" + number;
        return new Paragraph(Widgets.styled(new Anchor(url, getTranslation("appeal.apply-again")), "action"));
    }

    private Paragraph link(String text, String number) {
        return new Paragraph(new Anchor("case/" + number, getTranslation(text, number)));
    }

    private static Section section(String className, String heading, Component... content) {
        Section section = Widgets.styled(new Section(new H2(heading)), className);
        section.add(content);
        return section;
    }
}
