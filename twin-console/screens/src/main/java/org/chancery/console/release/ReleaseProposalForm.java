package org.chancery.console.release;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.dom.Element;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.shell.FieldErrorPresenter;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.ReleaseFormatter;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.workbench.ReleaseService.Blocker;
import org.chancery.engine.api.workbench.ReleaseService.Evidence;
import org.chancery.engine.api.workbench.ReleaseService.MigrationPolicy;
import org.chancery.engine.api.workbench.ReleaseService.Terms;

/** A form for the terms of a release proposal. The evidence is collected in the background. */
class ReleaseProposalForm extends Div {

    private static final String IMMEDIATELY = "now";

    private final transient WorkbenchContext context;
    private final transient DraftSession draft;
    private final transient Consumer<Runnable> executor;
    private final Div evidenceArea = new Div();
    private final Div mapping = new Div();
    private final Paragraph ruleHint = Widgets.muted("");
    private final LabelledField reason;
    private final LabelledField timing;
    private final LabelledField effective;
    private final LabelledField rule;
    private final LabelledField cutOver;
    private final NativeButton submit;
    private ReleaseMappingTable table;
    private transient Evidence evidence;

    /**
     * @param earlier the terms of an earlier, unsuccessful proposal of this draft
     * @param executor runs an action and shows its result
     */
    ReleaseProposalForm(
            WorkbenchContext context,
            DraftSession draft,
            LocalDate today,
            Optional<Terms> earlier,
            Consumer<Runnable> executor) {
        this.context = context;
        this.draft = draft;
        this.executor = executor;
        LocalDate monday = today.with(TemporalAdjusters.next(DayOfWeek.MONDAY));
        reason = LabelledField.reasonInput(
                "release-ground",
                getTranslation("enact.ground"),
                getTranslation("enact.ground.hint"),
                earlier.map(Terms::ground).orElse(""),
                typed -> {});
        timing = LabelledField.select(
                "release-timing",
                getTranslation("enact.effective"),
                getTranslation("enact.effective.day"),
                List.of(IMMEDIATELY),
                now -> getTranslation("enact.effective.now"));
        effective = dateField("release-effective", getTranslation("enact.day"), today, monday);
        rule = LabelledField.select(
                "release-rule",
                getTranslation("enact.rule"),
                getTranslation("enact.rule.KEEP"),
                List.of(MigrationPolicy.MIGRATE.name(), MigrationPolicy.CUT_OVER.name()),
                name -> getTranslation("enact.rule." + name));
        cutOver = dateField("release-cut-over", getTranslation("enact.cut-over"), today, monday.plusWeeks(4));
        submit = new ActionButton("release-propose", getTranslation("enact.propose"), this::propose).primary();
        submit.setEnabled(false);
        timing.onChange(this::updateVisibility);
        rule.onChange(this::updateVisibility);
        Section terms = new Section(new H2(getTranslation("enact.terms")), reason, timing, effective);
        if (draft.draft().base().isPresent()) {
            terms.add(rule, ruleHint, cutOver);
        }
        Div columns = Widgets.box(
                "release-columns", terms, new Section(new H2(getTranslation("enact.attached.coming")), evidenceArea));
        Div actions =
                Widgets.box("release-acts", new Paragraph(submit), Widgets.muted(getTranslation("enact.propose.hint")));
        add(columns, mapping, actions);
        updateVisibility();
        startCollecting(UI.getCurrent());
    }

    private LabelledField dateField(String id, String label, LocalDate today, LocalDate initial) {
        LabelledField day = LabelledField.textInput(id, label, getTranslation("enact.day.hint"));
        day.inputElement()
                .setAttribute("type", "date")
                .setAttribute("min", today.plusDays(1).toString());
        day.setValue(initial.toString());
        return day;
    }

    private MigrationPolicy selectedRule() {
        return Stream.of(MigrationPolicy.values())
                .filter(one -> one.name().equals(rule.value()))
                .findFirst()
                .orElse(MigrationPolicy.KEEP);
    }

    private void updateVisibility() {
        effective.setVisible(!timing.value().equals(IMMEDIATELY));
        cutOver.setVisible(selectedRule() == MigrationPolicy.CUT_OVER);
        ruleHint.setText(getTranslation("enact.rule." + selectedRule() + ".hint"));
        mapping.setVisible(selectedRule() != MigrationPolicy.KEEP);
        if (selectedRule() != MigrationPolicy.KEEP && table == null) {
            table = new ReleaseMappingTable(context, draft, draft.draft().latestRevision(), Map.of(), true);
            mapping.add(table);
        }
    }

    private void startCollecting(UI ui) {
        Paragraph waiting = new Paragraph(getTranslation("enact.gathering"));
        waiting.getElement().setAttribute("role", "status");
        Element bar = new Element("progress").setAttribute("aria-label", getTranslation("enact.gathering"));
        evidenceArea.removeAll();
        evidenceArea.add(waiting);
        evidenceArea.getElement().appendChild(bar);
        new BackgroundTask<>("evidence", this::collectEvidence, Runnable::run, this::showError).start(ui, render -> {
            evidenceArea.removeAll();
            render.run();
        });
    }

    private Runnable collectEvidence() {
        Evidence collected =
                context.workbench().collectEvidence(draft.actor(), draft.draft().latestRevision());
        List<Blocker> obstacles = context.workbench().releases().proposalBlockers(draft.actor(), collected);
        return () -> show(collected, obstacles);
    }

    private void showError(EngineException error) {
        NativeButton retry = new ActionButton(getTranslation("enact.again"), () -> startCollecting(UI.getCurrent()));
        evidenceArea.add(context.errors().banner(error, getLocale()), retry);
    }

    private void show(Evidence collected, List<Blocker> obstacles) {
        evidence = collected;
        if (!obstacles.isEmpty()) {
            ReleaseFormatter formatter = new ReleaseFormatter(context, getLocale());
            UnorderedList list = new UnorderedList();
            obstacles.forEach(obstacle -> list.add(new ListItem(formatter.obstacle(obstacle))));
            MessageBanner missing = MessageBanner.problem(getTranslation("enact.missing"), "", list);
            missing.setId("release-obstacles");
            evidenceArea.add(missing);
        }
        evidenceArea.add(new ReleaseEvidenceList(collected, draft.draft().base().isPresent()));
        submit.setEnabled(obstacles.isEmpty());
    }

    private void propose() {
        new FieldErrorPresenter(context.errors(), Map.of("ground", reason, "effective", effective, "cutOver", cutOver))
                .run(() -> executor.accept(
                        () -> context.workbench().releases().propose(draft.actor(), terms(), evidence)));
    }

    private Terms terms() {
        return new Terms(
                reason.value(),
                parseDate(effective),
                selectedRule(),
                parseDate(cutOver),
                selectedRule() == MigrationPolicy.KEEP ? Map.of() : table.overrides());
    }

    /** Maps invalid input to a past date, so that it is rejected rather than treated as 'immediately'. */
    private static Optional<LocalDate> parseDate(LabelledField field) {
        try {
            return field.isVisible() ? Optional.of(LocalDate.parse(field.value())) : Optional.empty();
        } catch (DateTimeParseException invalid) {
            return Optional.of(LocalDate.EPOCH);
        }
    }
}
