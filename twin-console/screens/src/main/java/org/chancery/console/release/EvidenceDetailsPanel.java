package org.chancery.console.release;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.util.function.Consumer;
import org.chancery.console.checks.DraftFindingList;
import org.chancery.console.scenarios.ScenarioSummaryPanel;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ModelCheckService.Result;
import org.chancery.engine.api.workbench.ScenarioService.Report;

/**
 * Shows approvers the details behind the evidence: each warning, and the scenario coverage. This takes seconds, so it
 * runs on request in the background.
 */
class EvidenceDetailsPanel extends Div {

    private final transient WorkbenchContext context;
    private final transient DraftSession draft;
    private final NativeButton loadButton;
    private final Div results = new Div();

    /** @param draft the draft at the proposed revision */
    EvidenceDetailsPanel(WorkbenchContext context, DraftSession draft) {
        this.context = context;
        this.draft = draft;
        loadButton = new ActionButton(
                "release-second-look", getTranslation("enact.second-look"), () -> load(UI.getCurrent()));
        results.getElement().setAttribute("aria-live", "polite");
        add(new Paragraph(loadButton), results);
    }

    private void load(UI ui) {
        loadButton.setEnabled(false);
        results.removeAll();
        results.add(new Paragraph(getTranslation("enact.second-look.waiting")));
        ModelFiles files = draft.files();
        Consumer<EngineException> onError =
                error -> results.add(context.errors().banner(error, getLocale()));
        new BackgroundTask<>("checks", () -> runChecks(files), Runnable::run, onError).start(ui, render -> {
            loadButton.setEnabled(true);
            results.removeAll();
            render.run();
        });
    }

    private Runnable runChecks(ModelFiles files) {
        Result result = context.workbench().checks().check(draft.actor(), files);
        Report report = context.workbench().scenarios().run(draft.actor(), files);
        return () -> results.add(new ScenarioSummaryPanel(report), new DraftFindingList(context, draft, result));
    }
}
