package org.chancery.console.enactment;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Backtests;
import org.chancery.engine.Comparisons.Severity;
import org.chancery.engine.Enactments.Evidence;

/** Summarises the evidence for a revision, with links to the full results. */
class Attached extends UnorderedList {

    private static final long serialVersionUID = 1;

    private enum Verdict {
        GOOD,
        MIND,
        BLOCKS
    }

    private final String draft;

    /** @param replaces whether an earlier version exists, so that there is a history to backtest */
    Attached(Evidence evidence, boolean replaces) {
        this.draft = evidence.revision().draft();
        addClassName("attached");
        setId("enactment-evidence");
        checks(evidence);
        scenarios(evidence);
        changes(evidence);
        if (replaces) {
            evidence.backtest().ifPresentOrElse(this::backtest, () -> noBacktest(evidence));
        }
    }

    private void checks(Evidence evidence) {
        Verdict verdict =
                evidence.errors() > 0 ? Verdict.BLOCKS : evidence.warnings() > 0 ? Verdict.MIND : Verdict.GOOD;
        item(Tab.CHECKS, verdict, getTranslation("enact.checks", evidence.errors(), evidence.warnings()));
    }

    private void scenarios(Evidence evidence) {
        int all = evidence.scenarios().size();
        long failed = evidence.failedScenarios();
        if (all == 0) {
            item(Tab.SCENARIOS, Verdict.MIND, getTranslation("enact.scenarios.none"));
        } else {
            Verdict verdict = failed > 0 ? Verdict.BLOCKS : Verdict.GOOD;
            item(Tab.SCENARIOS, verdict, getTranslation("enact.scenarios", all - failed, all));
        }
    }

    private void changes(Evidence evidence) {
        long breaking = evidence.changes(Severity.BREAKS_RUNNING_CASES);
        long outcomes = evidence.changes(Severity.CHANGES_OUTCOMES);
        item(
                Tab.CHANGES,
                breaking + outcomes > 0 ? Verdict.MIND : Verdict.GOOD,
                getTranslation("enact.changes", breaking, outcomes, evidence.changes(Severity.COSMETIC)));
    }

    private void backtest(Backtests.Summary run) {
        item(
                Tab.BACKTEST,
                run.changed() + run.undecided() > 0 ? Verdict.MIND : Verdict.GOOD,
                getTranslation(
                        "enact.backtest", run.cases(), run.changed(), run.better(), run.worse(), run.undecided()));
    }

    private void noBacktest(Evidence evidence) {
        boolean needed =
                evidence.changes(Severity.BREAKS_RUNNING_CASES) + evidence.changes(Severity.CHANGES_OUTCOMES) > 0;
        item(
                Tab.BACKTEST,
                needed ? Verdict.MIND : Verdict.GOOD,
                getTranslation(needed ? "enact.backtest.missing" : "enact.backtest.needless"));
    }

    private void item(Tab tab, Verdict verdict, String text) {
        Span word = new Span(getTranslation("enact.verdict." + verdict));
        word.addClassName("attached-verdict");
        Anchor link = new Anchor(tab.address(draft), getTranslation("workbench.tab." + tab.code()));
        ListItem item = new ListItem(link, word, new Paragraph(text));
        item.getElement().setAttribute("data-of", tab.code()).setAttribute("data-verdict", verdict.name());
        add(item);
    }
}
