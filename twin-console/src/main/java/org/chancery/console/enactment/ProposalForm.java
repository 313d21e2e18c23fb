package org.chancery.console.enactment;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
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
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.engine.Enactments.Evidence;
import org.chancery.engine.Enactments.Obstacle;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.Terms;
import org.chancery.engine.EngineException;

/** A form for the terms of a release proposal. The evidence is collected in the background. */
class ProposalForm extends Div {

    private static final long serialVersionUID = 1;
    private static final String AT_ONCE = "now";

    private final transient Bench bench;
    private final transient OpenDraft draft;
    private final transient Consumer<Runnable> acting;
    private final Div found = new Div();
    private final Div mapping = new Div();
    private final Paragraph explained = Words.muted("");
    private final Field ground;
    private final Field timing;
    private final Field effective;
    private final Field rule;
    private final Field cutOver;
    private final NativeButton submit;
    private MappingTable table;
    private transient Evidence evidence;

    /**
     * @param earlier the terms of an earlier, unsuccessful proposal of this draft
     * @param acting runs an action and shows its result
     */
    ProposalForm(Bench bench, OpenDraft draft, LocalDate today, Optional<Terms> earlier, Consumer<Runnable> acting) {
        this.bench = bench;
        this.draft = draft;
        this.acting = acting;
        LocalDate monday = today.with(TemporalAdjusters.next(DayOfWeek.MONDAY));
        ground = Field.ground(
                "enactment-ground",
                getTranslation("enact.ground"),
                getTranslation("enact.ground.hint"),
                earlier.map(Terms::ground).orElse(""),
                typed -> {});
        timing = Field.choice(
                "enactment-timing",
                getTranslation("enact.effective"),
                getTranslation("enact.effective.day"),
                List.of(AT_ONCE),
                now -> getTranslation("enact.effective.now"));
        effective = day("enactment-effective", getTranslation("enact.day"), today, monday);
        rule = Field.choice(
                "enactment-rule",
                getTranslation("enact.rule"),
                getTranslation("enact.rule.KEEP"),
                List.of(Rule.MIGRATE.name(), Rule.CUT_OVER.name()),
                name -> getTranslation("enact.rule." + name));
        cutOver = day("enactment-cut-over", getTranslation("enact.cut-over"), today, monday.plusWeeks(4));
        submit = new NativeButton(getTranslation("enact.propose"), click -> propose());
        submit.setId("enactment-propose");
        submit.addClassNames("action", "primary");
        submit.setEnabled(false);
        timing.onChange(this::arrange);
        rule.onChange(this::arrange);
        Section terms = new Section(new H2(getTranslation("enact.terms")), ground, timing, effective);
        if (draft.draft().base().isPresent()) {
            terms.add(rule, explained, cutOver);
        }
        Div columns = new Div(terms, new Section(new H2(getTranslation("enact.attached.coming")), found));
        columns.addClassName("enactment-columns");
        Div acts = new Div(new Paragraph(submit), Words.muted(getTranslation("enact.propose.hint")));
        acts.addClassName("enactment-acts");
        add(columns, mapping, acts);
        arrange();
        gather(UI.getCurrent());
    }

    private Field day(String id, String label, LocalDate today, LocalDate offered) {
        Field day = Field.line(id, label, getTranslation("enact.day.hint"));
        day.control()
                .setAttribute("type", "date")
                .setAttribute("min", today.plusDays(1).toString());
        day.set(offered.toString());
        return day;
    }

    private Rule rule() {
        return Stream.of(Rule.values())
                .filter(one -> one.name().equals(rule.value()))
                .findFirst()
                .orElse(Rule.KEEP);
    }

    private void arrange() {
        effective.setVisible(!timing.value().equals(AT_ONCE));
        cutOver.setVisible(rule() == Rule.CUT_OVER);
        explained.setText(getTranslation("enact.rule." + rule() + ".hint"));
        mapping.setVisible(rule() != Rule.KEEP);
        if (rule() != Rule.KEEP && table == null) {
            table = new MappingTable(bench, draft, draft.draft().last(), Map.of(), true);
            mapping.add(table);
        }
    }

    private void gather(UI page) {
        Paragraph waiting = new Paragraph(getTranslation("enact.gathering"));
        waiting.getElement().setAttribute("role", "status");
        Element bar = new Element("progress").setAttribute("aria-label", getTranslation("enact.gathering"));
        found.removeAll();
        found.add(waiting);
        found.getElement().appendChild(bar);
        Thread.ofPlatform().daemon().name("evidence").start(() -> {
            Runnable showing = gathered();
            try {
                page.access(() -> {
                    found.removeAll();
                    showing.run();
                });
            } catch (UIDetachedException gone) {
                return; // the page was closed
            }
        });
    }

    private Runnable gathered() {
        try {
            Evidence gathered =
                    bench.workbench().evidence(draft.actor(), draft.draft().last());
            List<Obstacle> obstacles = bench.workbench().enactments().obstacles(draft.actor(), gathered);
            return () -> show(gathered, obstacles);
        } catch (RuntimeException e) {
            EngineException refusal =
                    e instanceof EngineException own ? own : new EngineException.Failed("evidence", e);
            return () -> {
                NativeButton again = new NativeButton(getTranslation("enact.again"), click -> gather(UI.getCurrent()));
                again.addClassName("action");
                found.add(bench.refusals().notice(refusal, getLocale()), again);
            };
        }
    }

    private void show(Evidence gathered, List<Obstacle> obstacles) {
        evidence = gathered;
        if (!obstacles.isEmpty()) {
            Words words = new Words(bench, getLocale());
            UnorderedList list = new UnorderedList();
            obstacles.forEach(obstacle -> list.add(new ListItem(words.obstacle(obstacle))));
            Notice missing = new Notice(Notice.Kind.PROBLEM, getTranslation("enact.missing"), "", list);
            missing.setId("enactment-obstacles");
            found.add(missing);
        }
        found.add(new Attached(gathered, draft.draft().base().isPresent()));
        submit.setEnabled(obstacles.isEmpty());
    }

    private void propose() {
        new Problems(bench, Map.of("ground", ground, "effective", effective, "cutOver", cutOver))
                .shownOf(() ->
                        acting.accept(() -> bench.workbench().enactments().propose(draft.actor(), terms(), evidence)));
    }

    private Terms terms() {
        return new Terms(
                ground.value(),
                date(effective),
                rule(),
                date(cutOver),
                rule() == Rule.KEEP ? Map.of() : table.renamed());
    }

    /** Maps invalid input to a past date, so that it is rejected rather than treated as 'immediately'. */
    private static Optional<LocalDate> date(Field field) {
        try {
            return field.isVisible() ? Optional.of(LocalDate.parse(field.value())) : Optional.empty();
        } catch (DateTimeParseException none) {
            return Optional.of(LocalDate.EPOCH);
        }
    }
}
