package org.chancery.console.enactment;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import org.chancery.console.checks.VerdictList;
import org.chancery.console.scenarios.ScenarioSummary;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.engine.Checks.Verdict;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Scenarios.Report;

/**
 * Shows approvers the details behind the evidence: each warning, and the scenario coverage. This takes seconds, so it
 * runs on request in the background.
 */
class SecondLook extends Div {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;
    private final transient OpenDraft draft;
    private final NativeButton ask;
    private final Div found = new Div();

    /** @param draft the draft at the proposed revision */
    SecondLook(Bench bench, OpenDraft draft) {
        this.bench = bench;
        this.draft = draft;
        ask = new NativeButton(getTranslation("enact.second-look"), click -> look(UI.getCurrent()));
        ask.setId("enactment-second-look");
        ask.addClassName("action");
        found.getElement().setAttribute("aria-live", "polite");
        add(new Paragraph(ask), found);
    }

    private void look(UI page) {
        ask.setEnabled(false);
        found.removeAll();
        found.add(new Paragraph(getTranslation("enact.second-look.waiting")));
        ModelFiles files = draft.files();
        Thread.ofPlatform().daemon().name("second-look").start(() -> {
            Runnable showing = examined(files);
            try {
                page.access(() -> {
                    ask.setEnabled(true);
                    found.removeAll();
                    showing.run();
                });
            } catch (UIDetachedException gone) {
                return; // the page was closed
            }
        });
    }

    private Runnable examined(ModelFiles files) {
        try {
            Verdict verdict = bench.workbench().checks().of(draft.actor(), files);
            Report report = bench.workbench().scenarios().run(draft.actor(), files);
            return () -> found.add(new ScenarioSummary(report), new VerdictList(bench, draft, verdict));
        } catch (RuntimeException e) {
            EngineException refusal = e instanceof EngineException own ? own : new EngineException.Failed("checks", e);
            return () -> found.add(bench.refusals().notice(refusal, getLocale()));
        }
    }
}
