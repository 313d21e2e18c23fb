package org.chancery.console.release;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.DraftTab;
import org.chancery.engine.api.workbench.BacktestService;
import org.chancery.engine.api.workbench.ModelDiffService.Severity;
import org.chancery.engine.api.workbench.ReleaseService.Evidence;

/** Summarises the evidence for a revision, with links to the full results. */
class ReleaseEvidenceList extends UnorderedList {

    private enum Verdict {
        GOOD,
        WARNING,
        BLOCKS
    }

    private final String draft;

    /** @param hasPredecessor whether an earlier version exists, so that there is something to compare and backtest */
    ReleaseEvidenceList(Evidence evidence, boolean hasPredecessor) {
        this.draft = evidence.revision().draft();
        addClassName("attached");
        setId("release-evidence");
        addChecks(evidence);
        addScenarios(evidence);
        if (hasPredecessor) {
            addChanges(evidence);
            evidence.backtest().ifPresentOrElse(this::addBacktest, () -> addMissingBacktest(evidence));
        } else {
            addItem(DraftTab.CHANGES, Verdict.WARNING, getTranslation("enact.changes.new"));
        }
    }

    private void addChecks(Evidence evidence) {
        Verdict verdict =
                evidence.errors() > 0 ? Verdict.BLOCKS : evidence.warnings() > 0 ? Verdict.WARNING : Verdict.GOOD;
        addItem(DraftTab.CHECKS, verdict, getTranslation("enact.checks", evidence.errors(), evidence.warnings()));
    }

    private void addScenarios(Evidence evidence) {
        int total = evidence.scenarios().size();
        long failed = evidence.failedScenarios();
        if (total == 0) {
            addItem(DraftTab.SCENARIOS, Verdict.WARNING, getTranslation("enact.scenarios.none"));
        } else {
            Verdict verdict = failed > 0 ? Verdict.BLOCKS : Verdict.GOOD;
            addItem(DraftTab.SCENARIOS, verdict, getTranslation("enact.scenarios", total - failed, total));
        }
    }

    private void addChanges(Evidence evidence) {
        long breaking = evidence.changes(Severity.BREAKS_RUNNING_CASES);
        long outcomes = evidence.changes(Severity.CHANGES_OUTCOMES);
        addItem(
                DraftTab.CHANGES,
                breaking + outcomes > 0 ? Verdict.WARNING : Verdict.GOOD,
                getTranslation("enact.changes", breaking, outcomes, evidence.changes(Severity.COSMETIC)));
    }

    private void addBacktest(BacktestService.Summary run) {
        addItem(
                DraftTab.BACKTEST,
                run.changed() + run.undecided() > 0 ? Verdict.WARNING : Verdict.GOOD,
                getTranslation(
                        "enact.backtest", run.cases(), run.changed(), run.better(), run.worse(), run.undecided()));
    }

    private void addMissingBacktest(Evidence evidence) {
        boolean needed =
                evidence.changes(Severity.BREAKS_RUNNING_CASES) + evidence.changes(Severity.CHANGES_OUTCOMES) > 0;
        addItem(
                DraftTab.BACKTEST,
                needed ? Verdict.WARNING : Verdict.GOOD,
                getTranslation(needed ? "enact.backtest.missing" : "enact.backtest.needless"));
    }

    private void addItem(DraftTab tab, Verdict verdict, String text) {
        Span label = Widgets.span("attached-verdict", getTranslation("enact.verdict." + verdict));
        Anchor link = new Anchor(tab.url(draft), getTranslation("workbench.tab." + tab.code()));
        ListItem item = new ListItem(link, label, new Paragraph(text));
        item.getElement().setAttribute("data-of", tab.code()).setAttribute("data-verdict", verdict.name());
        add(item);
    }
}
