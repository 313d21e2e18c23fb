package org.chancery.console.enactment;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.chancery.console.backtest.BacktestSummary;
import org.chancery.console.changes.ChangeList;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Actor;
import org.chancery.engine.Comparisons;
import org.chancery.engine.Enactments;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.Obstacle;
import org.chancery.engine.Enactments.Progress;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Workbench;

/** Shows a release proposal, its evidence and the actions available to the user. */
class Proposal extends Div {

    private static final long serialVersionUID = 1;
    private static final int MOST_CHANGES = 50;

    private final transient Bench bench;
    private final transient OpenDraft draft;
    private final transient Enactment enactment;
    private final transient Consumer<Runnable> acting;
    private final transient Words words;

    /** @param acting runs an action and shows its result */
    Proposal(
            Bench bench, OpenDraft draft, Enactment enactment, Optional<Progress> progress, Consumer<Runnable> acting) {
        this.bench = bench;
        this.draft = draft;
        this.enactment = enactment;
        this.acting = acting;
        this.words = new Words(bench, getLocale());
        Section terms = new Section(new H2(getTranslation("enact.terms")), facts());
        Section attached = new Section(
                new H2(getTranslation("enact.attached")),
                new Attached(enactment.evidence(), enactment.base().isPresent()));
        if (!enactment.evidence().scenarios().isEmpty()) {
            attached.add(scenarios());
        }
        Div columns = new Div(terms, attached);
        columns.addClassName("enactment-columns");
        add(columns);
        if (enactment.state() == State.PROPOSED
                && draft.draft().last().equals(enactment.evidence().revision())) {
            add(new SecondLook(bench, draft));
        }
        enactment
                .evidence()
                .backtest()
                .ifPresent(run -> add(new H2(getTranslation("workbench.tab.backtest")), new BacktestSummary(run)));
        if (enactment.terms().rule() != Rule.KEEP) {
            add(progress.filter(ordered -> ordered.total() > 0)
                    .map(this::migrated)
                    .orElseGet(() -> new MappingTable(
                            bench,
                            draft,
                            enactment.evidence().revision(),
                            enactment.terms().renamed(),
                            false)));
        }
        if (enactment.base().isPresent()) {
            add(new H2(getTranslation("workbench.tab.changes")), changes());
        }
        if (Bench.writes(draft.actor()) && enactment.state() != State.IN_FORCE) {
            Section acts = enactment.state() == State.PROPOSED ? decision() : revocation();
            acts.addClassName("enactment-acts");
            add(acts);
        }
    }

    private Facts facts() {
        Facts facts = new Facts()
                .fact(getTranslation("enact.ground"), enactment.terms().ground())
                .fact(getTranslation("enact.effective"), words.effective(enactment.terms()));
        if (enactment.base().isPresent()) {
            facts.fact(getTranslation("enact.rule"), words.rule(enactment.terms()));
        }
        facts.fact(getTranslation("enact.proposer"), bench.person(enactment.proposer(), getLocale()))
                .fact(
                        getTranslation("enact.revision"),
                        String.valueOf(enactment.evidence().revision().revision()))
                .fact(
                        getTranslation("enact.hash"),
                        new Code(enactment.evidence().files()));
        enactment
                .version()
                .ifPresent(version -> facts.fact(
                        getTranslation("enact.proof"),
                        new Anchor(InForceView.address(version.service()), getTranslation("in-force.title"))));
        return facts;
    }

    private Component scenarios() {
        UnorderedList played = new UnorderedList();
        new TreeSet<>(enactment.evidence().scenarios().keySet())
                .forEach(file -> played.add(new ListItem(new Code(file))));
        return new NativeDetails(getTranslation("enact.scenarios.passed"), played);
    }

    /** Lists the changes in the proposed revision, ignoring later saves. */
    private Component changes() {
        Workbench workbench = bench.workbench();
        ModelFiles proposed =
                workbench.drafts().files(draft.actor(), enactment.evidence().revision());
        List<Comparisons.Change> all = workbench.comparisons().between(draft.actor(), draft.base(), proposed);
        Div changes = new Div(new ChangeList(all.subList(0, Math.min(all.size(), MOST_CHANGES))));
        if (all.size() > MOST_CHANGES) {
            changes.add(new Paragraph(
                    new Anchor(Tab.CHANGES.address(draft.id()), getTranslation("enact.changes.all", all.size()))));
        }
        return changes;
    }

    private Component migrated(Progress progress) {
        boolean over = progress.done() + progress.failed() == progress.total();
        Notice notice = new Notice(
                progress.failed() > 0 ? Notice.Kind.PROBLEM : over ? Notice.Kind.DONE : Notice.Kind.NOTE,
                getTranslation("enact.migrated", progress.done(), progress.total(), progress.failed()),
                getTranslation("enact.migrated.text"));
        notice.setId("enactment-progress");
        if (draft.actor().is(Actor.Role.AUDITOR) || draft.actor().is(Actor.Role.ADMINISTRATOR)) {
            notice.add(new Paragraph(new Anchor("batches", getTranslation("batches.title"))));
        }
        return notice;
    }

    private Section decision() {
        Enactments enactments = bench.workbench().enactments();
        Actor actor = draft.actor();
        String id = enactment.id();
        Section acts = new Section(new H2(getTranslation("enact.decision")));
        Optional<Obstacle> bar = enactments.bar(actor, id);
        if (bar.isEmpty()) {
            String approve = enactment.terms().effective().isPresent()
                    ? getTranslation("enact.approve", words.effective(enactment.terms()))
                    : getTranslation("enact.approve.now");
            NativeButton button = offer("enactment-approve", approve, () -> enactments.approve(actor, id));
            button.addClassName("primary");
            acts.add(Words.muted(getTranslation("enact.approve.hint")), new Paragraph(button));
        } else {
            Paragraph why = new Paragraph(words.obstacle(bar.get()));
            why.setId("enactment-bar");
            acts.add(why);
        }
        if (List.of(enactment.proposer(), draft.draft().editor()).contains(actor.personId())) {
            acts.add(new Paragraph(offer(
                    "enactment-withdraw", getTranslation("enact.withdraw"), () -> enactments.withdraw(actor, id))));
        }
        if (bar.filter(why -> why.code().equals("enactment.same-person")).isEmpty()) {
            acts.add(reasoned(
                    "enactment-return",
                    getTranslation("enact.return"),
                    reason -> enactments.sendBack(actor, id, reason)));
        }
        return acts;
    }

    private Section revocation() {
        return new Section(
                new H2(getTranslation("enact.revocation")),
                Words.muted(getTranslation("enact.revoke.hint")),
                reasoned(
                        "enactment-revoke",
                        getTranslation("enact.revoke"),
                        reason -> bench.workbench().enactments().revoke(draft.actor(), enactment.id(), reason)));
    }

    private Div reasoned(String id, String text, Consumer<String> act) {
        Field reason = Field.ground(
                "enactment-reason",
                getTranslation("enact.reason"),
                getTranslation("enact.reason.hint"),
                "",
                typed -> {});
        NativeButton button = new NativeButton(
                text,
                click -> new Problems(bench, Map.of("ground", reason))
                        .shownOf(() -> acting.accept(() -> act.accept(reason.value()))));
        button.setId(id);
        button.addClassName("action");
        return new Div(reason, button);
    }

    private NativeButton offer(String id, String text, Runnable act) {
        NativeButton button = new NativeButton(text, click -> acting.accept(act));
        button.setId(id);
        button.addClassName("action");
        return button;
    }
}
